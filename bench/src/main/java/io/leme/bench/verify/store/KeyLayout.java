package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.wire.rpc.RangeRequest;

/// The keys of a round. Each part has its own kind of client, so that each revision has only one
/// kind of explanation.
public final class KeyLayout {
    /// Keys without leases.
    public static final String DATA = "data/";

    /// Keys that are put with leases, and that no client deletes.
    public static final String LEASED = "leased/";

    /// The name of the lock. The store names its keys `lock/LEASE`.
    public static final String LOCK = "lock";

    /// Written by the holder of the lock.
    public static final String GUARDED = "guarded";

    private KeyLayout() {}

    public static ByteString bytes(String key) {
        return ByteString.copyFromUtf8(key);
    }

    /// The end of the range of all keys with the prefix, which ends with a slash.
    public static ByteString endOf(String prefix) {
        return bytes(prefix.substring(0, prefix.length() - 1) + (char) ('/' + 1));
    }

    public static boolean isLockKey(ByteString key) {
        return key.startsWith(bytes(LOCK + "/"));
    }

    /// A range of all keys.
    public static RangeRequest.Builder everything() {
        return RangeRequest.newBuilder().setKey(bytes("\0")).setRangeEnd(bytes("\0"));
    }
}

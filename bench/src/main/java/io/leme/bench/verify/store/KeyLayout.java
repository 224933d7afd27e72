package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;

/// The key prefixes of a round. Each is written by one kind of client, so that the cause of a
/// revision follows from its key.
final class KeyLayout {
    /// Keys without leases.
    static final String DATA = "data/";

    /// Keys that are put with leases, and that no client deletes.
    static final String LEASED = "leased/";

    /// The name of the lock. The store names its keys `lock/LEASE`.
    static final String LOCK = "lock";

    /// A second lock, whose clients give up calls and repeat them.
    static final String MUTEX = "mutex";

    /// The name of the election, whose clients do that too.
    static final String ELECTION = "election";

    /// Each is put by one client that gives up calls.
    static final String IMPATIENT = "impatient/";

    /// Written by the holder of the lock.
    static final String GUARDED = "guarded";

    /// Written at the source while the other clients use its standby, or in a namespace after they
    /// have stopped.
    static final String DIRECT = "direct";

    private KeyLayout() {}

    static ByteString bytes(String key) {
        return ByteString.copyFromUtf8(key);
    }

    /// Whether the key may be deleted and put again while its lease lasts.
    static boolean isCandidateKey(ByteString key) {
        return key.startsWith(bytes(MUTEX + "/")) || key.startsWith(bytes(ELECTION + "/"));
    }

    static boolean isLockKey(ByteString key) {
        return key.startsWith(bytes(LOCK + "/"));
    }
}

package io.leme.gateway.keys.store;

import com.google.protobuf.ByteString;
import io.leme.client.error.ErrorCode;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/// Where the keys of one namespace are in the store. All are below `/kv/PREFIX/UID/`, with the
/// prefix of the objects and the UID of the namespace:
///
/// - `k/KEY` is a key of an application.
/// - `l/ID` shows that the namespace owns a lease, and is attached to that lease.
/// - `offset` is the secret of [LeaseIds].
/// - `fence` is left from release 0.6, and means nothing.
/// - `owner` shows that the gateway may remove the space. It is the last key, and so is removed
///   last.
public final class SpaceLayout {
    /// As the end of a range, it means all keys from the start on.
    public static final ByteString NO_END = ByteString.copyFrom(new byte[1]);

    private final ByteString space;
    private final ByteString keys;
    private final ByteString leases;

    /// @param root see [#root]
    public SpaceLayout(String root, String uid) {
        this.space =
                ByteString.copyFromUtf8(
                        root + URLEncoder.encode(uid, StandardCharsets.UTF_8) + "/");
        this.keys = below("k/");
        this.leases = below("l/");
    }

    /// The prefix of the keys of all namespaces.
    ///
    /// @param objectPrefix usually `/registry`
    public static String root(String objectPrefix) {
        return "/kv" + objectPrefix + "/";
    }

    /// The UID of the namespace of a key below the root; empty if the key has another form.
    public static Optional<String> uidOf(String root, ByteString stored) {
        String rest = stored.toStringUtf8().substring(root.length());
        try {
            String uid =
                    URLDecoder.decode(
                            rest.substring(0, Math.max(0, rest.indexOf('/'))),
                            StandardCharsets.UTF_8);
            return Optional.of(uid)
                    .filter(each -> stored.startsWith(new SpaceLayout(root, each).space));
        } catch (IllegalArgumentException invalidEscape) {
            return Optional.empty();
        }
    }

    /// The prefix of all that belongs to the namespace.
    public ByteString space() {
        return space;
    }

    /// The prefix of the keys of applications.
    public ByteString keys() {
        return keys;
    }

    public ByteString owner() {
        return below("owner");
    }

    /// The value of [#owner]. It names the space, so that neither another program's key of that
    /// name nor a copy from another prefix passes for it.
    public ByteString ownerMark() {
        return ByteString.copyFromUtf8("leme ").concat(space);
    }

    public ByteString leases() {
        return leases;
    }

    public ByteString offset() {
        return below("offset");
    }

    public ByteString lease(long localId) {
        return leases.concat(ByteString.copyFromUtf8(HexFormat.of().toHexDigits(localId)));
    }

    /// The local ID in a key of [#lease].
    public long leaseOf(ByteString stored) {
        return HexFormat.fromHexDigitsToLong(stored.substring(leases.size()).toStringUtf8());
    }

    /// @throws StoreException for an empty key, which the store can't notice behind the prefix
    public ByteString stored(ByteString key) {
        if (key.isEmpty()) {
            throw KeyErrors.rejected(ErrorCode.INVALID_ARGUMENT, "etcdserver: key is not provided");
        }
        return keys.concat(key);
    }

    public ByteString storedEnd(ByteString end) {
        if (end.isEmpty()) {
            return end;
        }
        return end.equals(NO_END) ? endOf(keys) : keys.concat(end);
    }

    /// Whether it is a key of an application in this namespace.
    public boolean isKey(ByteString stored) {
        return stored.startsWith(keys);
    }

    public ByteString local(ByteString stored) {
        if (!isKey(stored)) {
            throw new IllegalStateException("the store has returned a key of another namespace");
        }
        return stored.substring(keys.size());
    }

    /// The end of the range of all keys with a prefix.
    public static ByteString endOf(ByteString prefix) {
        return ByteString.copyFrom(
                KeyRange.prefix(ByteSequence.wrap(prefix.toByteArray())).end().asByteBuffer());
    }

    private ByteString below(String name) {
        return space.concat(ByteString.copyFromUtf8(name));
    }
}

package io.leme.store.rpc.call;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Metadata;
import io.leme.store.base.Bytes;
import io.leme.store.command.LimitedSpace;
import io.leme.store.command.SpaceAmounts;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.wire.space.Amounts;
import io.leme.wire.space.Space;

/// The header with which a call names the key space that it is made for.
public final class SpaceHeader {
    /// Holds a message `lemepb.Space`.
    public static final Metadata.Key<byte[]> KEY =
            Metadata.Key.of("leme-space-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final SpaceAmounts UNLIMITED =
            new SpaceAmounts(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    private SpaceHeader() {}

    /// @throws StoreErrorException INVALID_SPACE, because a write must not lose its limits
    public static LimitedSpace parse(byte[] header) {
        try {
            return of(Space.parseFrom(header));
        } catch (InvalidProtocolBufferException malformed) {
            throw new StoreErrorException(StoreError.INVALID_SPACE);
        }
    }

    /// @throws StoreErrorException INVALID_SPACE
    public static LimitedSpace of(Space space) {
        Amounts limits = space.getLimits();
        if (space.getPrefix().isEmpty()
                || space.getPrefix().size() > LimitedSpace.MAX_PREFIX_BYTES
                || (limits.getKeys() | limits.getBytes() | limits.getLeases()) < 0) {
            throw new StoreErrorException(StoreError.INVALID_SPACE);
        }
        return new LimitedSpace(
                Bytes.wrap(space.getPrefix().toByteArray()),
                space.hasLimits()
                        ? new SpaceAmounts(limits.getKeys(), limits.getBytes(), limits.getLeases())
                        : UNLIMITED);
    }
}

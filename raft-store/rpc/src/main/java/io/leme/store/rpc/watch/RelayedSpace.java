package io.leme.store.rpc.watch;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Metadata;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.SpaceHeader;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.store.watch.EventSelection;
import io.leme.store.watch.TenantSpace;
import io.leme.store.watch.WatchHub;
import io.leme.store.watch.WatcherSpec;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.space.Space;
import io.leme.wire.space.SpaceStream;
import io.leme.wire.space.SpaceWatcher;
import java.util.Optional;
import java.util.function.LongSupplier;

/// The key space of a watch stream whose responses a gateway passes on to a tenant.
record RelayedSpace(TenantSpace space, SpaceStream stream) {
    private static final Metadata.Key<String> CONFIRMATION =
            Metadata.Key.of("leme-space", Metadata.ASCII_STRING_MARSHALLER);

    /// Empty also for a malformed header. The gateway then gets no [#confirmation].
    static Optional<RelayedSpace> of(Metadata request, WatchHub hub) {
        byte[] header = request.get(SpaceHeader.KEY);
        try {
            return Optional.ofNullable(header == null ? null : Space.parseFrom(header))
                    .filter(each -> each.hasStream() && each.getPrefix().isValidUtf8())
                    .map(each ->
                            new RelayedSpace(
                                    hub.space(RequestConverter.bytes(each.getPrefix())),
                                    each.getStream()));
        } catch (InvalidProtocolBufferException _) {
            return Optional.empty();
        }
    }

    /// The headers of the response. Release 0.6 and etcd ignore the space, and send none.
    Metadata confirmation() {
        var headers = new Metadata();
        headers.put(CONFIRMATION, "true");
        return headers;
    }

    long maxResponseBytes() {
        return stream.getMaxResponseBytes();
    }

    /// The headers have two terms: the store's for the gateway, and then 1 for its clients.
    WatchResponseMarshaller frames(LongSupplier term) {
        var shown =
                ResponseHeader.newBuilder()
                        .setClusterId(stream.getClusterId())
                        .setMemberId(stream.getMemberId())
                        .setRaftTerm(1)
                        .build();
        return new WatchResponseMarshaller(
                revision -> {
                    var own =
                            ResponseHeader.newBuilder().setRaftTerm(Math.max(1, term.getAsLong()));
                    return own.build()
                            .toByteString()
                            .concat(shown.toBuilder().setRevision(revision).build().toByteString());
                },
                term);
    }

    /// The watcher in this space, with the bounds that the gateway has added to its request.
    ///
    /// @throws StoreErrorException if it asks for other keys
    WatcherSpec confine(WatcherSpec watcher, WatchCreateRequest request) {
        EventSelection stored = watcher.selection();
        if (!space.covers(stored.range())) {
            throw new StoreErrorException(StoreError.PERMISSION_DENIED_ERROR);
        }
        SpaceWatcher bounds;
        try {
            bounds = SpaceWatcher.parseFrom(request.getUnknownFields().toByteString());
        } catch (InvalidProtocolBufferException _) {
            throw new StoreErrorException(StoreError.PERMISSION_DENIED_ERROR);
        }
        return new WatcherSpec(
                watcher.id(),
                new EventSelection(
                        stored.range(),
                        stored.withoutPuts(),
                        stored.withoutDeletes(),
                        stored.withPrevious(),
                        space),
                watcher.startRevision(),
                watcher.progressNotify(),
                watcher.fragment(),
                bounds.getFirstRevision(),
                bounds.getFirstShownRevision());
    }
}

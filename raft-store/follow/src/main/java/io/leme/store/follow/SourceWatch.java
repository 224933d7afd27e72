package io.leme.store.follow;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.leme.store.base.StoreBudget;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/// The one watch over all keys of the source.
final class SourceWatch implements AutoCloseable {
    private static final Metadata.Key<String> REQUIRE_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    final SpillQueue responses;
    private final ClientCall<WatchRequest, WatchResponse> call;
    private final CompletableFuture<Boolean> created = new CompletableFuture<>();

    /// Returns when the source has created the watcher.
    ///
    /// @param from 0 for the next revision
    /// @param fragments whether the source may split a revision. etcd's time for that is quadratic
    ///   in the number of events, so it is asked to only after a response was too large.
    SourceWatch(Replica replica, SourceMember source, long from, boolean fragments)
            throws IOException {
        StoreBudget budget = StoreBudget.ofHeap();
        responses = new SpillQueue(replica.directory().resolve("events"), budget.memTableBytes());
        int maxBytes = (int) (fragments ? budget.logQueueBytes() : budget.rangeBytes());
        call =
                source.channel()
                        .newCall(
                                WatchGrpc.getWatchMethod(),
                                CallOptions.DEFAULT.withMaxInboundMessageSize(maxBytes));
        var headers = new Metadata();
        headers.put(REQUIRE_LEADER, "true");
        call.start(new Listener(), headers);
        ByteString all = SourceMember.ALL_KEYS;
        var create =
                WatchCreateRequest.newBuilder()
                        .setKey(all)
                        .setRangeEnd(all)
                        .setStartRevision(from)
                        .setFragment(fragments);
        call.sendMessage(WatchRequest.newBuilder().setCreateRequest(create).build());
        call.request(1);
        try {
            if (!replica.endsWithin(created, SourceMember.TIMEOUT)) {
                throw Status.DEADLINE_EXCEEDED.asRuntimeException();
            }
            Waits.result(created);
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    private final class Listener extends ClientCall.Listener<WatchResponse> {
        @Override
        public void onMessage(WatchResponse response) {
            if (response.getCompactRevision() != 0) {
                responses.add(response);
            } else if (response.getCanceled()) {
                end(
                        new FollowException(
                                "the source has cancelled the watch: "
                                        + response.getCancelReason()));
            } else if (response.getEventsCount() > 0) {
                responses.add(response);
            }
            created.complete(true);
            call.request(1);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end(
                    (status.isOk()
                                    ? Status.UNAVAILABLE.withDescription("the watch has ended")
                                    : status)
                            .asRuntimeException());
        }

        private void end(RuntimeException cause) {
            responses.end(cause);
            created.completeExceptionally(cause);
        }
    }

    @Override
    public void close() throws IOException {
        call.cancel("the session has ended", null);
        responses.close();
    }
}

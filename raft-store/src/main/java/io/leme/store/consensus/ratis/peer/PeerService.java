package io.leme.store.consensus.ratis.peer;

import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.error.StoreErrorException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCallStreamObserver;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves the calls of other members on the peer port. Calls of another cluster are refused.
public final class PeerService {
    private static final Logger LOG = LoggerFactory.getLogger(PeerService.class);

    private final long cluster;
    private final PeerTraffic traffic;
    private final Map<Byte, PeerCalls.Handler> handlers = new ConcurrentHashMap<>();
    private volatile CheckpointSource checkpoints =
            (payload, observer) ->
                    observer.onError(
                            Status.UNAVAILABLE.withDescription("not started").asRuntimeException());

    private volatile Consumer<LogPosition> commitListener = committed -> {};
    private volatile Consumer<LogPosition> flushListener = flushed -> {};

    /// @param traffic counts the calls
    public PeerService(long cluster, PeerTraffic traffic) {
        this.traffic = traffic;
        this.cluster = cluster;
    }

    public void serve(byte kind, PeerCalls.Handler handler) {
        if (handlers.putIfAbsent(kind, handler) != null) {
            throw new IllegalStateException("peer call kind " + kind + " has a handler already");
        }
    }

    public void serveCheckpoints(CheckpointSource source) {
        checkpoints = source;
    }

    /// @param listener gets each entry that another member reports as committed
    public void onCommit(Consumer<LogPosition> listener) {
        commitListener = listener;
    }

    /// @param listener gets each flush notice of a leader
    public void onFlush(Consumer<LogPosition> listener) {
        flushListener = listener;
    }

    public PeerTraffic traffic() {
        return traffic;
    }

    public ServerServiceDefinition definition() {
        return ServerServiceDefinition.builder(PeerProtocol.SERVICE)
                .addMethod(PeerProtocol.CALL, ServerCalls.asyncUnaryCall(this::call))
                .addMethod(
                        PeerProtocol.CALLS,
                        ServerCalls.asyncBidiStreamingCall(
                                caller -> new CallStreamServer(caller, this::handle)))
                .addMethod(
                        PeerProtocol.COMMITTED,
                        ServerCalls.asyncClientStreamingCall(caller ->
                                new NoticeStream(caller, entry -> commitListener.accept(entry))))
                .addMethod(
                        PeerProtocol.FLUSHED,
                        ServerCalls.asyncBidiStreamingCall(this::flushNotices))
                .addMethod(
                        PeerProtocol.CHECKPOINT,
                        ServerCalls.asyncServerStreamingCall(this::checkpoint))
                .build();
    }

    private StreamObserver<byte[]> flushNotices(StreamObserver<byte[]> leader) {
        leader.onNext(new byte[0]);
        return new NoticeStream(leader, entry -> flushListener.accept(entry));
    }

    private void call(byte[] frame, StreamObserver<byte[]> observer) {
        var _ =
                handle(frame)
                        .whenComplete((reply, failure) -> {
                            if (failure == null) {
                                reply(observer, reply);
                            } else {
                                observer.onError(StoreErrorException.causeOf(failure));
                            }
                        });
    }

    /// The reply to a request; fails with a gRPC status.
    private CompletableFuture<byte[]> handle(byte[] frame) {
        PeerProtocol.Request request;
        try {
            request = parse(frame);
        } catch (StatusRuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
        PeerCalls.Handler handler = handlers.get(request.kind());
        if (handler == null) {
            return CompletableFuture.failedFuture(
                    Status.UNIMPLEMENTED
                            .withDescription("no handler for kind " + request.kind())
                            .asRuntimeException());
        }
        return handle(handler, request.payload())
                .handle((payload, failure) ->
                        failure == null
                                ? PeerReply.success(payload)
                                : refusal(request.kind(), StoreErrorException.causeOf(failure)));
    }

    private static CompletableFuture<byte[]> handle(PeerCalls.Handler handler, byte[] payload) {
        try {
            return handler.handle(payload);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static void reply(StreamObserver<byte[]> observer, byte[] reply) {
        if (observer instanceof ServerCallStreamObserver<byte[]> call && call.isCancelled()) {
            return;
        }
        observer.onNext(reply);
        observer.onCompleted();
    }

    private static byte[] refusal(byte kind, Throwable failure) {
        if (failure instanceof StoreErrorException refusal) {
            return PeerReply.refused(refusal.error());
        }
        LOG.warn("peer call of kind {} failed", kind, failure);
        throw Status.INTERNAL.withCause(failure).asRuntimeException();
    }

    private void checkpoint(byte[] frame, StreamObserver<byte[]> observer) {
        try {
            checkpoints.stream(parse(frame).payload(), (ServerCallStreamObserver<byte[]>) observer);
        } catch (StatusRuntimeException e) {
            observer.onError(e);
        }
    }

    /// @throws StatusRuntimeException if it is no request, or one of another cluster
    private PeerProtocol.Request parse(byte[] frame) {
        PeerProtocol.Request request;
        try {
            request = PeerProtocol.parse(frame);
        } catch (IllegalArgumentException e) {
            throw Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException();
        }
        boolean beforeJoining = request.cluster() == 0 && request.kind() == PeerProtocol.DESCRIBE;
        if (request.cluster() != cluster && !beforeJoining) {
            throw Status.PERMISSION_DENIED
                    .withDescription("a member of cluster " + Long.toHexString(request.cluster()))
                    .asRuntimeException();
        }
        return request;
    }

    /// Receives the commit notices, or the flush notices, of one member.
    private final class NoticeStream implements StreamObserver<byte[]> {
        private final StreamObserver<byte[]> caller;
        private final Consumer<LogPosition> listener;

        private NoticeStream(StreamObserver<byte[]> caller, Consumer<LogPosition> listener) {
            this.caller = caller;
            this.listener = listener;
        }

        @Override
        public void onNext(byte[] frame) {
            ByteBuffer position;
            try {
                position = parse(frame).body();
            } catch (StatusRuntimeException refused) {
                caller.onError(refused);
                return;
            }
            if (position.remaining() == 2 * Long.BYTES) {
                listener.accept(new LogPosition(position.getLong(), position.getLong()));
            }
        }

        @Override
        public void onError(Throwable gone) {
            // The next leader opens its own stream.
        }

        @Override
        public void onCompleted() {
            caller.onCompleted();
        }
    }

    public interface CheckpointSource {
        /// Must not block: the stream is written by another thread.
        void stream(byte[] payload, ServerCallStreamObserver<byte[]> observer);
    }
}

package io.leme.store.ratis.peer;

import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.error.GrpcCode;
import io.leme.store.error.StoreErrorException;
import io.leme.store.ratis.replication.NoticeDemand;
import io.leme.store.ratis.replication.RaftCallFilter;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves our own calls on the peer port. Calls of another cluster are refused. A removed member
/// gets no checkpoint and none of the log's calls, but may still ask whether it was removed.
public final class PeerService {
    private static final Logger LOG = LoggerFactory.getLogger(PeerService.class);

    private final long cluster;
    private final NoticeDemand demand;
    private final Map<Byte, InPlaceHandler> handlers = new ConcurrentHashMap<>();
    private volatile CheckpointSource checkpoints =
            (_, _, _) -> {
                throw new StreamException(GrpcCode.UNAVAILABLE, "not started");
            };
    private volatile Consumer<LogPosition> commitListener = committed -> {};
    private volatile Consumer<LogPosition> flushListener = flushed -> {};
    private volatile LongPredicate removed = _ -> false;

    public PeerService(long cluster, NoticeDemand demand) {
        this.demand = demand;
        this.cluster = cluster;
    }

    public void serve(byte kind, PeerCalls.Handler handler) {
        serveInPlace(kind, payload -> handler.handle(PeerProtocol.remaining(payload)));
    }

    /// Gets the payload as a view of the received message, which it may keep.
    @FunctionalInterface
    public interface InPlaceHandler {
        CompletableFuture<byte[]> handle(ByteBuffer payload);
    }

    public void serveInPlace(byte kind, InPlaceHandler handler) {
        if (handlers.putIfAbsent(kind, handler) != null) {
            throw new IllegalStateException("peer call kind " + kind + " has a handler already");
        }
    }

    public void refuse(LongPredicate removedMembers) {
        removed = removedMembers;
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

    /// @param caller the member that the call names, or 0
    StreamListener accept(String method, long caller, PeerStream stream) {
        return switch (method) {
            case PeerProtocol.CALL ->
                    new SingleRequest(stream, request -> call(caller, request, stream));
            case PeerProtocol.CALLS ->
                    new CallStreamServer(stream, request -> handle(caller, request));
            case PeerProtocol.COMMITTED -> new NoticeStream(stream, commitListener);
            case PeerProtocol.FLUSHED -> {
                demand.connect(message -> stream.send(OutboundMessage.of(message)));
                yield new NoticeStream(stream, flushListener);
            }
            case PeerProtocol.CHECKPOINT ->
                    new SingleRequest(stream, request -> sendCheckpoint(caller, request, stream));
            default ->
                    throw new StreamException(
                            GrpcCode.UNIMPLEMENTED, "not a method of the peer port");
        };
    }

    private PeerProtocol.Request parse(byte[] message) {
        return PeerProtocol.parse(ByteBuffer.wrap(message), cluster);
    }

    private void sendCheckpoint(long caller, byte[] request, PeerStream stream) {
        if (removed.test(caller)) {
            throw RaftCallFilter.removed();
        }
        // Unknown callers share one copy, which bounds the number of copies.
        long member = stream.counters().isPresent() ? caller : 0;
        checkpoints.stream(member, parse(request).payload(), stream);
    }

    private void call(long caller, byte[] request, PeerStream stream) {
        var _ =
                handle(caller, ByteBuffer.wrap(request))
                        .whenComplete((reply, failure) -> {
                            if (failure == null) {
                                stream.send(OutboundMessage.of(reply));
                                stream.complete();
                            } else {
                                stream.fail(StreamException.of(failure));
                            }
                        });
    }

    /// @throws StreamException if the caller is no member of this cluster
    private CompletableFuture<byte[]> handle(long caller, ByteBuffer message) {
        PeerProtocol.Request request = PeerProtocol.parse(message, cluster);
        if (request.kind() < RatisPeerCalls.FIRST_KIND && removed.test(caller)) {
            return CompletableFuture.failedFuture(RaftCallFilter.removed());
        }
        InPlaceHandler handler = handlers.get(request.kind());
        if (handler == null) {
            return CompletableFuture.failedFuture(
                    new StreamException(
                            GrpcCode.UNIMPLEMENTED, "no handler for kind " + request.kind()));
        }
        return handle(handler, request.body())
                .handle((payload, failure) ->
                        failure == null
                                ? PeerReply.success(payload)
                                : refusal(request.kind(), StoreErrorException.causeOf(failure)));
    }

    private static CompletableFuture<byte[]> handle(InPlaceHandler handler, ByteBuffer payload) {
        try {
            return handler.handle(payload);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static byte[] refusal(byte kind, Throwable failure) {
        if (failure instanceof StoreErrorException refusal) {
            return PeerReply.refused(refusal.error());
        }
        LOG.warn("peer call of kind {} failed", kind, failure);
        throw new StreamException(GrpcCode.INTERNAL, "the call has failed");
    }

    /// Receives the commit notices, or the flush notices, of one member.
    private final class NoticeStream implements StreamListener {
        private final PeerStream caller;
        private final Consumer<LogPosition> listener;

        private NoticeStream(PeerStream caller, Consumer<LogPosition> listener) {
            this.caller = caller;
            this.listener = listener;
        }

        @Override
        public void onMessage(byte[] message) {
            ByteBuffer position = parse(message).body();
            if (position.remaining() == 2 * Long.BYTES) {
                listener.accept(new LogPosition(position.getLong(), position.getLong()));
            }
        }

        @Override
        public void onCompleted() {
            caller.complete();
        }

        @Override
        public void onFailure(StreamException failure) {
            // The next leader opens its own stream.
        }
    }

    public interface CheckpointSource {
        /// Must not block: the stream is written by another thread.
        ///
        /// @throws StreamException to refuse
        void stream(long member, byte[] payload, PeerStream receiver);
    }

    /// The serving side of a [CallStream]. Replies leave as soon as they are ready, in any order,
    /// from any thread.
    static final class CallStreamServer implements StreamListener {
        private static final byte[] FAILED = {};

        private final PeerStream caller;
        private final Function<ByteBuffer, CompletableFuture<byte[]>> service;

        /// Calls without a reply, and one for the stream itself until the caller has completed it.
        private final AtomicInteger open = new AtomicInteger(1);

        /// @param service handles one request; the caller learns no details of a failure
        CallStreamServer(
                PeerStream caller, Function<ByteBuffer, CompletableFuture<byte[]>> service) {
            this.caller = caller;
            this.service = service;
        }

        @Override
        public void onMessage(byte[] numbered) {
            ByteBuffer request = ByteBuffer.wrap(numbered);
            byte[] number = PeerProtocol.number(request.getLong());
            open.incrementAndGet();
            var _ =
                    service.apply(request)
                            .whenComplete((reply, failure) -> {
                                caller.send(
                                        OutboundMessage.of(
                                                number, failure == null ? reply : FAILED));
                                closeOne();
                            });
        }

        private void closeOne() {
            if (open.decrementAndGet() == 0) {
                caller.complete();
            }
        }

        @Override
        public void onCompleted() {
            closeOne();
        }

        @Override
        public void onFailure(StreamException failure) {
            caller.counters().ifPresent(PeerCounters::receivingFailed);
        }
    }
}

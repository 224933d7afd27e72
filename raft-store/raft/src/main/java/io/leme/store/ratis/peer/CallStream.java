package io.leme.store.ratis.peer;

import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Calls to one member that share a stream. Each has a number, which its reply repeats. A stream
/// for every call would cost more than most of our calls do.
///
/// Holds the calls without a reply: as many as callers make.
///
/// Threads: any.
final class CallStream implements StreamListener {
    private final Map<Long, PendingCall> pending = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private final PeerStream stream;
    private volatile @Nullable StreamException failure;
    private boolean completed;

    private record PendingCall(CompletableFuture<byte[]> reply, long untilNanos) {}

    /// @param open opens the stream
    CallStream(Function<StreamListener, PeerStream> open) {
        stream = open.apply(this);
    }

    /// The reply, which may be a [PeerUnreachableException]; empty when the stream takes no calls
    /// now.
    Optional<CompletableFuture<byte[]>> call(byte[] header, byte[] payload, long untilNanos) {
        long number = numbers.incrementAndGet();
        var call = new PendingCall(new CompletableFuture<>(), untilNanos);
        synchronized (this) {
            if (completed || !stream.isReady()) {
                return Optional.empty();
            }
            pending.put(number, call);
            stream.send(OutboundMessage.of(PeerProtocol.number(number), header, payload));
        }
        StreamException ended = failure;
        if (ended != null) {
            fail(number, ended, stream.wasOpened());
        }
        return Optional.of(call.reply);
    }

    boolean isUsable() {
        return stream.isUsable();
    }

    boolean isIdle() {
        return pending.isEmpty();
    }

    /// Accepts no more calls; pending ones still get their replies.
    synchronized void complete() {
        completed = true;
        stream.complete();
    }

    /// Fails the calls whose time is up. They may arrive later, also if the stream is not open yet.
    void expire(long nowNanos) {
        pending.forEach((number, call) -> {
            if (nowNanos - call.untilNanos >= 0) {
                fail(
                        number,
                        new StreamException(GrpcCode.DEADLINE_EXCEEDED, "no answer in time"),
                        true);
            }
        });
    }

    /// Fails all calls at once, because this member stops.
    void close() {
        var stopped = new StreamException(GrpcCode.CANCELLED, "this member has stopped");
        stream.fail(stopped);
        pending.keySet().forEach(number -> fail(number, stopped, true));
    }

    private void fail(long number, StreamException why, boolean mayHaveArrived) {
        PendingCall call = pending.remove(number);
        if (call != null) {
            call.reply.completeExceptionally(new PeerUnreachableException(why, mayHaveArrived));
        }
    }

    @Override
    public void onMessage(byte[] numbered) {
        ByteBuffer reply = ByteBuffer.wrap(numbered);
        long number = reply.getLong();
        if (!reply.hasRemaining()) {
            fail(
                    number,
                    new StreamException(GrpcCode.UNIMPLEMENTED, "the peer did not serve the call"),
                    true);
            return;
        }
        PendingCall call = pending.remove(number);
        if (call != null) {
            call.reply.complete(PeerProtocol.remaining(reply));
        }
    }

    @Override
    public void onCompleted() {
        onFailure(new StreamException(GrpcCode.UNKNOWN, "no answer"));
    }

    @Override
    public void onFailure(StreamException why) {
        failure = why;
        pending.keySet().forEach(number -> fail(number, why, stream.wasOpened()));
    }
}

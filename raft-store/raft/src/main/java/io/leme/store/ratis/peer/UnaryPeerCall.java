package io.leme.store.ratis.peer;

import io.leme.store.error.GrpcCode;
import io.leme.store.error.StoreErrorException;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// A call to another member with a stream of its own.
final class UnaryPeerCall implements StreamListener {
    private final CompletableFuture<byte[]> reply = new CompletableFuture<>();

    private UnaryPeerCall() {}

    /// Fails with [PeerUnreachableException].
    static CompletableFuture<byte[]> start(
            Function<StreamListener, PeerStream> open, OutboundMessage request, Duration deadline) {
        var call = new UnaryPeerCall();
        PeerStream stream = open.apply(call);
        stream.send(request);
        stream.complete();
        return call.reply
                .orTimeout(deadline.toNanos(), TimeUnit.NANOSECONDS)
                .exceptionally(failure -> {
                    if (failure instanceof StreamException ended) {
                        throw new PeerUnreachableException(ended, stream.wasOpened());
                    }
                    var late = new StreamException(GrpcCode.DEADLINE_EXCEEDED, "no answer in time");
                    stream.fail(late);
                    throw new PeerUnreachableException(late, true);
                });
    }

    /// Waits for the reply of a call.
    ///
    /// @throws IOException with the [PeerUnreachableException] as its cause
    static byte[] await(CompletableFuture<byte[]> call) throws IOException {
        try {
            return call.get();
        } catch (ExecutionException failed) {
            Throwable cause = StoreErrorException.causeOf(failed);
            throw new IOException(cause.getMessage(), cause);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted in a call to another member");
        }
    }

    @Override
    public void onMessage(byte[] message) {
        reply.complete(message);
    }

    @Override
    public void onCompleted() {
        onFailure(new StreamException(GrpcCode.UNKNOWN, "no answer"));
    }

    @Override
    public void onFailure(StreamException failure) {
        reply.completeExceptionally(failure);
    }
}

package io.leme.store.ratis.peer;

import io.leme.store.consensus.PeerCounters;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/// The serving side of a [CallStream]. Replies leave as soon as they are ready, in any order, from
/// any thread.
final class CallStreamServer implements StreamListener {
    private static final byte[] FAILED = {};

    private final PeerStream caller;
    private final Function<ByteBuffer, CompletableFuture<byte[]>> service;

    /// Calls without a reply, and one for the stream itself until the caller has completed it.
    private final AtomicInteger open = new AtomicInteger(1);

    /// @param service handles one request; the caller learns no details of a failure
    CallStreamServer(PeerStream caller, Function<ByteBuffer, CompletableFuture<byte[]>> service) {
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
                                    OutboundMessage.of(number, failure == null ? reply : FAILED));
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

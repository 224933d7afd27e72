package io.leme.store.ratis.peer;

import io.leme.store.consensus.PeerCounters;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.util.function.Consumer;

/// The serving side of a call with one request. Its handler ends the stream.
final class SingleRequest implements StreamListener {
    private final PeerStream stream;
    private final Consumer<byte[]> handler;
    private boolean requested;

    SingleRequest(PeerStream stream, Consumer<byte[]> handler) {
        this.stream = stream;
        this.handler = handler;
    }

    @Override
    public void onMessage(byte[] request) {
        if (requested) {
            throw new StreamException(GrpcCode.INVALID_ARGUMENT, "a second request");
        }
        requested = true;
        handler.accept(request);
    }

    @Override
    public void onCompleted() {
        if (!requested) {
            stream.fail(new StreamException(GrpcCode.INVALID_ARGUMENT, "no request"));
        }
    }

    @Override
    public void onFailure(StreamException failure) {
        stream.counters().ifPresent(PeerCounters::receivingFailed);
    }
}

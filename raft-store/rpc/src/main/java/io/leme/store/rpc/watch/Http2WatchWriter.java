package io.leme.store.rpc.watch;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.leme.store.rpc.http2.MessageStream;
import io.leme.store.watch.WatchMessage;
import java.util.ArrayList;
import java.util.List;

/// Sends the watch messages of one round together, directly into the HTTP/2 stream of the call.
final class Http2WatchWriter implements WatchWriter {
    /// A gateway has thousands of streams on one connection, and a queue for each.
    private static final int RELAYED_READY_BYTES = 32 * 1024;

    private final ServerCall<?, ?> call;
    private final boolean relayed;
    private final MessageStream stream;
    private final WatchResponseMarshaller frames;
    private List<WatchMessage> unsent = new ArrayList<>();
    private int unsentBytes;

    Http2WatchWriter(
            ServerCall<?, ?> call,
            MessageStream stream,
            WatchResponseMarshaller frames,
            boolean relayed) {
        this.relayed = relayed;
        this.call = call;
        this.stream = stream;
        this.frames = frames;
    }

    /// Has to be called on the event loop: gRPC then sends the headers before anything that the
    /// loop is given later.
    @Override
    public void start(Metadata headers, Runnable ready, Runnable broken) {
        if (relayed) {
            stream.yieldMemory();
        }
        stream.setReadyThreshold(relayed ? RELAYED_READY_BYTES : READY_BYTES, ready);
        stream.setFailureHandler(broken);
        call.sendHeaders(headers);
    }

    @Override
    public boolean isReady() {
        return stream.isReady(unsentBytes);
    }

    @Override
    public void send(WatchMessage message) {
        unsent.add(message);
        unsentBytes += MessageStream.PREFIX_BYTES + frames.length(message);
        if (unsentBytes >= MessageStream.BATCH_BYTES) {
            flush();
        }
    }

    @Override
    public void flush() {
        if (unsent.isEmpty()) {
            return;
        }
        List<WatchMessage> round = unsent;
        unsent = new ArrayList<>(round.size());
        stream.send(
                unsentBytes,
                () -> {
                    for (WatchMessage message : round) {
                        frames.write(message, stream);
                    }
                });
        unsentBytes = 0;
    }

    @Override
    public void end(Status status) {
        flush();
        stream.execute(() -> call.close(status, new Metadata()));
    }
}

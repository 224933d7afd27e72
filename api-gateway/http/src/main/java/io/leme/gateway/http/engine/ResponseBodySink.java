package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpResponseWriter;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.machinery.memory.Reservation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Joins messages and writes them into a response body.
///
/// At most two writes are in progress: a write waits until Armeria has consumed the one before it.
/// So a slow client slows down its source, and a fast one never does.
///
/// Threads: the one that writes the source.
final class ResponseBodySink implements Reply.Sink {
    private final HttpResponseWriter writer;
    private final Optional<Reservation> held;
    private CompletableFuture<Void> consumed = CompletableFuture.completedFuture(null);

    /// @param held memory that others may need while the client does not read
    ResponseBodySink(HttpResponseWriter writer, Optional<Reservation> held) {
        this.held = held;
        this.writer = writer;
    }

    @Override
    public boolean write(List<Message> messages) throws InterruptedException {
        if (!MessageBuffers.isLarge(messages)) {
            return awaitConsumed() && write(HttpData.wrap(MessageBuffers.join(messages)));
        }
        for (HttpData slice : MessageBuffers.slices(messages)) {
            if (!awaitConsumed() || !write(slice)) {
                return false;
            }
        }
        return true;
    }

    /// Armeria releases the buffer even if it refuses the write.
    private boolean write(HttpData data) {
        boolean accepted = writer.tryWrite(data);
        consumed = writer.whenConsumed();
        return accepted;
    }

    private boolean awaitConsumed() throws InterruptedException {
        held.ifPresent(Reservation::awaitClient);
        try {
            return WriteBackpressure.await(consumed);
        } finally {
            held.ifPresent(Reservation::clientResponded);
        }
    }
}

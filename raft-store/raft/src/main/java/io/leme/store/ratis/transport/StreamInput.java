package io.leme.store.ratis.transport;

import io.leme.store.error.GrpcCode;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Passes what arrives on a stream to its listener, and holds it back while the stream is paused.
/// The flow control of HTTP/2 bounds what is held.
///
/// Threads: the event loop.
final class StreamInput {
    /// The heap of a waiting message beside its content.
    private static final int MESSAGE_BYTES = 32;

    private final MessageReader reader = new MessageReader();
    private final Queue<byte[]> messages = new ArrayDeque<>();
    private final Consumer<RuntimeException> onListenerFailure;
    private @Nullable StreamListener listener;
    private @Nullable StreamException failure;
    private long waitingBytes;
    private boolean ended;
    private boolean paused;

    StreamInput(Consumer<RuntimeException> onListenerFailure) {
        this.onListenerFailure = onListenerFailure;
    }

    void setListener(StreamListener listener) {
        this.listener = listener;
    }

    /// @throws StreamException if the bytes are no messages
    void received(ByteBuf bytes) {
        if (!ended) {
            reader.read(bytes, this::add);
            deliver();
        }
    }

    private void add(byte[] message) {
        messages.add(message);
        waitingBytes += MESSAGE_BYTES + message.length;
    }

    /// The memory of the messages that are incomplete, or wait for the listener.
    long heldBytes() {
        return reader.heldBytes() + waitingBytes;
    }

    /// Only the first end counts.
    ///
    /// @param cause null if the other side has completed the stream
    void end(@Nullable StreamException cause) {
        if (!ended) {
            ended = true;
            failure =
                    cause == null && reader.isInsideMessage()
                            ? new StreamException(GrpcCode.INTERNAL, "the last message is cut off")
                            : cause;
            reader.clear();
            deliver();
        }
    }

    /// As [#end], and the listener gets no more messages.
    void discard(StreamException cause) {
        messages.clear();
        waitingBytes = 0;
        failure = cause;
        end(cause);
    }

    boolean hasEnded() {
        return ended;
    }

    boolean isPaused() {
        return paused;
    }

    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        deliver();
    }

    private void deliver() {
        try {
            while (!paused && listener != null && !messages.isEmpty()) {
                byte[] message = messages.remove();
                waitingBytes -= MESSAGE_BYTES + message.length;
                listener.onMessage(message);
            }
        } catch (RuntimeException thrown) {
            onListenerFailure.accept(thrown);
        }
        StreamListener last = listener;
        if (ended && !paused && last != null) {
            listener = null;
            if (failure == null) {
                last.onCompleted();
            } else {
                last.onFailure(failure);
            }
        }
    }
}

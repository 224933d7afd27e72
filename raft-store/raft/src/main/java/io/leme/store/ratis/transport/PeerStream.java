package io.leme.store.ratis.transport;

import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.error.GrpcCode;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One call between two members, on either side: messages in both directions, each in order.
///
/// Holds what the socket has not taken yet. Senders bound that by asking [#isReady].
///
/// Threads: any for the public methods, which hand over to the event loop.
public final class PeerStream {
    private static final int MAX_UNSENT_BYTES = 1 << 20;

    private final PeerEventLoop loop;
    private final Optional<String> origin;
    private final Optional<Lineage> lineage;
    private final StreamInput input =
            new StreamInput(thrown -> failNow(StreamException.of(thrown)));
    private final AtomicLong unsentBytes = new AtomicLong();
    private final Queue<Consumer<StreamOutput>> beforeOpen = new ArrayDeque<>();
    private volatile @Nullable StreamOutput output;
    private volatile @Nullable PeerCounters counters;
    private volatile boolean closed;
    private volatile boolean awaited;

    /// Bytes that have arrived while the stream is paused.
    private int unconsumedBytes;

    /// The bytes that the input held when its connection was last told.
    private long countedBytes;

    PeerStream(PeerEventLoop loop) {
        this(loop, Optional.empty(), Optional.empty());
    }

    PeerStream(PeerEventLoop loop, Optional<String> origin, Optional<Lineage> lineage) {
        this.loop = loop;
        this.origin = origin;
        this.lineage = lineage;
    }

    /// A stream that can't be opened. The listener gets the failure on this thread.
    public static PeerStream failed(
            PeerEventLoop loop, StreamListener listener, StreamException failure) {
        var stream = new PeerStream(loop);
        stream.input.setListener(listener);
        stream.ended(failure);
        return stream;
    }

    /// The [Lineage#origin] of the caller, in hexadecimal digits. Earlier releases name none.
    public Optional<String> origin() {
        return origin;
    }

    /// That of the caller when it began the call. Releases up to 0.5 name only its origin.
    public Optional<Lineage> lineage() {
        return lineage;
    }

    /// Counts the bytes of this stream for that member from now on.
    public void countFor(PeerCounters peer) {
        counters = peer;
    }

    public Optional<PeerCounters> counters() {
        return Optional.ofNullable(counters);
    }

    /// Drops the message if the stream is closed.
    public void send(OutboundMessage message) {
        int size = message.size();
        unsentBytes.addAndGet(size);
        whenOpen(open -> write(open, message, size));
    }

    /// Fails the stream if there is no buffer, because later messages must not follow a lost one.
    private void write(StreamOutput open, OutboundMessage message, int size) {
        try {
            open.write(message, () -> sent(size));
        } catch (OutOfMemoryError noBuffer) {
            failNow(new StreamException(GrpcCode.RESOURCE_EXHAUSTED, noBuffer));
        }
    }

    /// This side sends no more. On the serving side that ends the call with success.
    public void complete() {
        closed = true;
        whenOpen(StreamOutput::complete);
    }

    /// Ends the call. A listener that has not seen the end yet gets this failure.
    public void fail(StreamException failure) {
        closed = true;
        var _ = loop.execute(() -> failNow(failure));
    }

    /// Whether the stream has got a connection. Until then, nothing has left this member.
    public boolean wasOpened() {
        return output != null;
    }

    /// False when the stream is closed, or when its connection takes no new streams.
    public boolean isUsable() {
        StreamOutput open = output;
        return !closed && (open == null || !open.isRetired());
    }

    /// Whether it is usable, and little waits to be sent.
    public boolean isReady() {
        return isUsable() && unsentBytes.get() < MAX_UNSENT_BYTES;
    }

    /// Waits until little waits to be sent. Not for the event loop.
    ///
    /// @return false if the stream is closed
    public synchronized boolean awaitRoom() throws InterruptedException {
        awaited = true;
        while (!closed && unsentBytes.get() >= MAX_UNSENT_BYTES) {
            wait();
        }
        return !closed;
    }

    /// Runs a task that may block on a thread of its own, and calls the listener again only when it
    /// has ended. An exception fails the stream. Only for [StreamListener#onMessage].
    ///
    /// It is a platform thread, because virtual ones wait for processors with all others of this
    /// process, and elections can't wait.
    public void offload(String threadName, Runnable task) {
        input.pause();
        Thread.ofPlatform().daemon().name(threadName).start(() -> runAndResume(task));
    }

    private void runAndResume(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException thrown) {
            fail(StreamException.of(thrown));
        } finally {
            var _ = loop.execute(this::resume);
        }
    }

    private void resume() {
        input.resume();
        countInput();
        StreamOutput open = output;
        if (!input.isPaused() && open != null) {
            open.consumed(unconsumedBytes);
            unconsumedBytes = 0;
        }
    }

    private void whenOpen(Consumer<StreamOutput> step) {
        var _ =
                loop.execute(() -> {
                    StreamOutput open = output;
                    if (open != null) {
                        step.accept(open);
                    } else if (!input.hasEnded()) {
                        beforeOpen.add(step);
                    }
                });
    }

    private void sent(int size) {
        unsentBytes.addAndGet(-size);
        PeerCounters peer = counters;
        if (peer != null) {
            peer.sent(size);
        }
        wakeSender();
    }

    private void wakeSender() {
        if (awaited) {
            synchronized (this) {
                notifyAll();
            }
        }
    }

    StreamInput input() {
        return input;
    }

    void opened(StreamOutput open) {
        output = open;
        while (!beforeOpen.isEmpty()) {
            beforeOpen.remove().accept(open);
        }
    }

    /// @return the bytes that the other side may send in place of these
    int received(ByteBuf bytes) {
        int count = bytes.readableBytes();
        try {
            input.received(bytes);
        } catch (StreamException malformed) {
            failNow(malformed);
        }
        countInput();
        PeerCounters peer = counters;
        if (peer != null) {
            peer.received(count);
        }
        if (input.isPaused()) {
            unconsumedBytes += count;
            return 0;
        }
        return count;
    }

    /// Called when nothing more can be sent or received.
    ///
    /// @param cause null if the call has succeeded
    void ended(@Nullable StreamException cause) {
        closed = true;
        beforeOpen.clear();
        wakeSender();
        input.end(cause);
        countInput();
    }

    private void countInput() {
        StreamOutput open = output;
        long change = input.heldBytes() - countedBytes;
        if (open != null && change != 0) {
            countedBytes += change;
            open.connection().addRequestBytes(change);
        }
    }

    /// Resets the stream. The listener still gets the messages that have arrived.
    void resetIfOpen() {
        whenOpen(StreamOutput::reset);
    }

    void failNow(StreamException failure) {
        closed = true;
        input.discard(failure);
        ended(failure);
        StreamOutput open = output;
        if (open != null) {
            open.fail(failure);
        }
    }
}

package io.leme.store.watch;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Queues messages for a client that is not ready to receive them. Events are accepted up to a
/// limit. Responses to requests of the client are always accepted, because no further requests are
/// read from a client whose queue is half full. Bytes that several watchers of the stream share are
/// counted once. While a connection has used up its [QueuedEvents], only ready clients get events.
final class WatchSendQueue {
    static final long MOST_BYTES = 16L << 20;
    private static final int MESSAGE_OVERHEAD = 96;

    private final WatchSink sink;
    private final QueuedEvents all;
    private final Consumer<WatchSendQueue> unflushed;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private @Nullable EventBatch lastCharged;
    private long bytes;
    private int owedRequests;
    private boolean sentSinceFlush;
    private boolean ended;

    private record Waiting(WatchMessage message, long charge) {}

    /// @param unflushed called when a message was sent; has to call [#flush] soon
    WatchSendQueue(WatchSink sink, QueuedEvents all, Consumer<WatchSendQueue> unflushed) {
        this.sink = sink;
        this.all = all;
        this.unflushed = unflushed;
    }

    /// Returns false when the queue is full.
    boolean takesEvents(EventBatch events) {
        return bytes < MOST_BYTES
                && !lacksSharedMemory()
                && (!all.isFull() || sink.hasRoomFor(events));
    }

    /// Sends or queues the message, even when the queue is full.
    void add(WatchMessage message) {
        if (ended) {
            return;
        }
        if (waiting.isEmpty() && canSend(message)) {
            send(message);
            return;
        }

        long charge = MESSAGE_OVERHEAD;
        if (message instanceof WatchMessage.Events events && events.batch() != lastCharged) {
            charge += events.batch().bytes();
            lastCharged = events.batch();
            all.retain(events.batch());
        }
        waiting.add(new Waiting(message, charge));
        bytes += charge;
    }

    /// Sends queued messages as long as the client is ready.
    void drain() {
        while (!waiting.isEmpty() && canSend(waiting.element().message)) {
            send(remove());
        }
        if (waiting.isEmpty()) {
            lastCharged = null;
        }
        askForRequests();
    }

    /// Drops the messages of a stream that has ended, and all later ones.
    void clear() {
        ended = true;
        while (!waiting.isEmpty()) {
            var _ = remove();
        }
        lastCharged = null;
    }

    private WatchMessage remove() {
        Waiting head = waiting.remove();
        bytes -= head.charge;
        if (head.charge > MESSAGE_OVERHEAD && head.message instanceof WatchMessage.Events events) {
            all.release(events.batch());
        }
        return head.message;
    }

    private boolean canSend(WatchMessage message) {
        return sink.isReady()
                && (!(message instanceof WatchMessage.Events events)
                        || sink.hasRoomFor(events.batch()));
    }

    private boolean lacksSharedMemory() {
        return all.isFull() && !(waiting.isEmpty() && sink.isReady());
    }

    void flush() {
        sentSinceFlush = false;
        sink.flush();
    }

    private void send(WatchMessage message) {
        sink.send(message);
        if (!sentSinceFlush) {
            sentSinceFlush = true;
            unflushed.accept(this);
        }
    }

    /// A request of the client is done. The next one is read when less than half of the queue is in
    /// use.
    void requestHandled() {
        owedRequests++;
        askForRequests();
    }

    private void askForRequests() {
        while (owedRequests > 0 && isBelowHalf()) {
            owedRequests--;
            sink.requestMore();
        }
    }

    long bytes() {
        return bytes;
    }

    /// True when all messages were sent.
    boolean isEmpty() {
        return waiting.isEmpty();
    }

    boolean isBelowHalf() {
        return bytes < MOST_BYTES / 2 && !lacksSharedMemory();
    }
}

package io.leme.store.ratis.replication;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends positions in the log to one follower, in a stream of messages.
///
/// Threads: any.
public final class NoticeSender {
    private static final Duration RETRY = Duration.ofMillis(200);

    private final Function<StreamListener, PeerStream> open;
    private final Function<LogPosition, OutboundMessage> encoder;
    private final Ticker ticker;
    private final boolean awaitsGreeting;
    private boolean closed;
    private @Nullable PeerStream stream;
    private Greeting greeting = new Greeting();
    private long triedNanos;
    private volatile Consumer<byte[]> replies = _ -> {};

    /// @param awaitsGreeting whether nothing is sent until the follower has shown by a message that
    ///   it takes these notices
    public NoticeSender(
            Function<StreamListener, PeerStream> open,
            Function<LogPosition, OutboundMessage> encoder,
            Ticker ticker,
            boolean awaitsGreeting) {
        this.open = open;
        this.encoder = encoder;
        this.ticker = ticker;
        this.awaitsGreeting = awaitsGreeting;
        triedNanos = ticker.nanos() - RETRY.toNanos();
    }

    void onReply(Consumer<byte[]> listener) {
        replies = listener;
    }

    /// Whether a message would leave at once.
    synchronized boolean isReady() {
        return stream != null
                && stream.wasOpened()
                && stream.isReady()
                && (!awaitsGreeting || greeting.arrived);
    }

    /// @return false when the message cannot leave at once
    synchronized boolean send(LogPosition position) {
        if (stream == null || !stream.isUsable()) {
            reopen();
            return false;
        }
        if (!isReady()) {
            return false;
        }
        stream.send(encoder.apply(position));
        return true;
    }

    private void reopen() {
        long now = ticker.nanos();
        if (!closed && now - triedNanos >= RETRY.toNanos()) {
            triedNanos = now;
            complete();
            greeting = new Greeting();
            stream = open.apply(greeting);
        }
    }

    synchronized void close() {
        closed = true;
        complete();
    }

    private void complete() {
        if (stream != null) {
            stream.complete();
        }
    }

    /// The end of a stream needs no action here: the stream is no longer usable then.
    private final class Greeting implements StreamListener {
        private volatile boolean arrived;

        @Override
        public void onMessage(byte[] message) {
            arrived = true;
            replies.accept(message);
        }

        @Override
        public void onCompleted() {}

        @Override
        public void onFailure(StreamException failure) {}
    }
}

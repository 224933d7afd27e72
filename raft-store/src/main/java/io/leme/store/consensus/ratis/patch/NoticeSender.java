package io.leme.store.consensus.ratis.patch;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.LogPosition;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCallStreamObserver;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/// Sends positions in the log to one follower, in a stream of messages without replies.
///
/// Threads: any.
public final class NoticeSender {
    private static final Duration RETRY = Duration.ofMillis(200);

    private final Connection connection;
    private final Function<LogPosition, byte[]> encoder;
    private final Ticker ticker;
    private final boolean awaitsGreeting;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile boolean closed;
    private @Nullable Notices current;
    private long triedNanos;

    /// The way to the follower.
    @FunctionalInterface
    public interface Connection {
        /// Opens a stream. Empty while the follower's address is unknown: a new member is sent
        /// entries before that.
        Optional<ClientCallStreamObserver<byte[]>> open(StreamObserver<byte[]> replies);
    }

    private NoticeSender(
            Connection connection,
            Function<LogPosition, byte[]> encoder,
            Ticker ticker,
            boolean awaitsGreeting) {
        this.connection = connection;
        this.encoder = encoder;
        this.ticker = ticker;
        this.awaitsGreeting = awaitsGreeting;
        triedNanos = ticker.nanos() - RETRY.toNanos();
    }

    /// For notices that every release takes.
    public static NoticeSender of(
            Connection connection, Function<LogPosition, byte[]> encoder, Ticker ticker) {
        return new NoticeSender(connection, encoder, ticker, false);
    }

    /// Sends nothing until the follower has shown by a message that it takes these notices.
    public static NoticeSender afterGreeting(
            Connection connection, Function<LogPosition, byte[]> encoder, Ticker ticker) {
        return new NoticeSender(connection, encoder, ticker, true);
    }

    /// @return false when the message cannot leave at once
    boolean send(LogPosition position) {
        lock.lock();
        try {
            return sendLocked(position);
        } finally {
            lock.unlock();
        }
    }

    /// As [#send], for callers that hold Ratis' locks: does not wait for another sender, on whose
    /// thread gRPC may run continuations that need these locks.
    boolean trySend(LogPosition position) {
        if (!lock.tryLock()) {
            return false;
        }
        try {
            return sendLocked(position);
        } finally {
            lock.unlock();
        }
    }

    private boolean sendLocked(LogPosition position) {
        Notices known = current;
        if (known == null || known.ended || known.stream == null) {
            long now = ticker.nanos();
            if (closed || now - triedNanos < RETRY.toNanos()) {
                return false;
            }
            triedNanos = now;
            known = new Notices();
            known.stream = connection.open(known).orElse(null);
            current = known;
        }
        ClientCallStreamObserver<byte[]> stream = known.stream;
        if (stream == null
                || known.ended
                || (awaitsGreeting && !known.greeted)
                || !stream.isReady()) {
            return false;
        }
        stream.onNext(encoder.apply(position));
        return true;
    }

    /// The next message opens another stream.
    void reconnect() {
        lock.lock();
        try {
            Notices known = current;
            if (known != null && known.stream != null && !known.ended) {
                known.stream.onCompleted();
            }
            current = null;
        } finally {
            lock.unlock();
        }
    }

    void close() {
        closed = true;
        reconnect();
    }

    /// A stream, and what has come back by it.
    private static final class Notices implements StreamObserver<byte[]> {
        private @Nullable ClientCallStreamObserver<byte[]> stream;
        private volatile boolean greeted;
        private volatile boolean ended;

        @Override
        public void onNext(byte[] greeting) {
            greeted = true;
        }

        @Override
        public void onError(Throwable failure) {
            ended = true;
        }

        @Override
        public void onCompleted() {
            ended = true;
        }
    }
}

package io.leme.client.concurrency;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import java.util.concurrent.atomic.AtomicBoolean;

/// Stands for an election until it is closed: it leads whenever it is elected, and campaigns again
/// after each term, with a new session if the last one was lost.
public final class Candidate implements AutoCloseable {
    private final SessionLoop loop;

    /// The work of a leader.
    @FunctionalInterface
    public interface LeaderTask {
        /// Runs on the thread of the candidate, which is interrupted when the leadership is lost or
        /// the candidate is closed. The term ends when this returns or throws.
        void lead(Leadership leadership) throws Exception;
    }

    private Candidate(SessionLoop loop) {
        this.loop = loop;
    }

    /// Opens a session, and campaigns in the background.
    ///
    /// @param value what others see, such as the leader's address
    /// @param ttlSeconds how long the leadership remains after this process has died
    /// @throws io.leme.client.error.StoreException if the first session can't be opened; later
    ///   failures are logged and retried
    public static Candidate start(
            LemeClient client,
            String election,
            ByteSequence value,
            long ttlSeconds,
            LeaderTask task) {
        KeyQueue.requireName(election);
        return new Candidate(
                new SessionLoop(
                        "candidate " + election,
                        Session.open(client, ttlSeconds),
                        ttlSeconds,
                        session -> lead(session.election(election).campaign(value), task)));
    }

    private static void lead(Leadership leadership, LeaderTask task) throws Exception {
        Thread thread = Thread.currentThread();
        var working = new AtomicBoolean(true);
        var unused =
                leadership
                        .lost()
                        .thenRun(() -> {
                            synchronized (working) {
                                if (working.get()) {
                                    thread.interrupt();
                                }
                            }
                        });
        try {
            task.lead(leadership);
        } finally {
            synchronized (working) {
                working.set(false);
            }
            leadership.close();
        }
    }

    /// Interrupts the leader's work, and resigns when it has ended. Waits for that at most one
    /// request timeout.
    @Override
    public void close() {
        loop.close();
    }
}

package io.leme.client.concurrency;

import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.Backoff;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.grpc.log.FailureLog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repeats a task on a thread of its own, with a new session whenever the last one is lost, until
/// the loop or the client is closed. Failures are logged, and the pauses grow to a second.
final class SessionLoop {
    private static final Logger LOG = LoggerFactory.getLogger(SessionLoop.class);
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LemeClient client;
    private final long ttlSeconds;
    private final SessionTask task;
    private final Thread thread;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile Session session;
    private volatile boolean closed;

    interface SessionTask {
        void run(Session session) throws Exception;
    }

    /// @param session the first one
    SessionLoop(String name, Session session, long ttlSeconds, SessionTask task) {
        this.client = session.client();
        this.session = session;
        this.ttlSeconds = ttlSeconds;
        this.task = task;
        this.thread = new Thread(this::run, "leme-client-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        var backoff = new Backoff(() -> ThreadLocalRandom.current().nextDouble());
        long pauseMillis = 0;
        while (!closed) {
            long begin = System.nanoTime();
            runOnce(pauseMillis);
            if (System.nanoTime() - begin > LASTING_NANOS) {
                backoff.reset();
            }
            pauseMillis = backoff.nextMillis();
        }
        session.close();
        ended.complete(null);
    }

    private void runOnce(long pauseMillis) {
        try {
            Thread.sleep(pauseMillis);
            if (session.isLost()) {
                session.close();
                session = Session.open(client, ttlSeconds);
            }
            task.run(session);
        } catch (InterruptedException stopped) {
            LOG.debug("{} was interrupted", thread.getName());
        } catch (Exception | Error failure) {
            if (failure instanceof StoreException known
                    && StoreExceptions.isClosed(known)
                    && session.isLost()) {
                closed = true;
            } else if (!closed) {
                FailureLog.warn(LOG, thread.getName() + " failed, and begins again", failure);
            }
        }
    }

    /// Interrupts the task, and waits for it at most one request timeout. The session is closed
    /// when the task has ended, so that nobody takes over work that still goes on.
    void close() {
        closed = true;
        thread.interrupt();
        if (!thread.equals(Thread.currentThread())) {
            WaitDeadline.after(client.requestTimeout()).awaitQuietly(ended);
        }
    }
}

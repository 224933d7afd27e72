package io.leme.gateway.http.wire;

import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Blocking work on a virtual thread of its own. An `IOException` ends it quietly, because peers
/// disconnect at any time.
public final class BackgroundTask implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundTask.class);

    private final Thread thread;

    /// The work of a task.
    @FunctionalInterface
    public interface Work {
        void run() throws IOException, InterruptedException;
    }

    private BackgroundTask(Thread thread) {
        this.thread = thread;
    }

    public static BackgroundTask start(Work work) {
        return new BackgroundTask(Thread.ofVirtual().name("stream").start(() -> run(work)));
    }

    private static void run(Work work) {
        try {
            work.run();
        } catch (IOException | InterruptedException e) {
            LOG.debug("A stream ended early", e);
        } catch (RuntimeException e) {
            LOG.error("A stream failed", e);
        }
    }

    /// Waits for the end of the work, at most for `bound`.
    public void await(Duration bound) throws InterruptedException {
        boolean _ = thread.join(bound);
    }

    /// Interrupts the work.
    @Override
    public void close() {
        thread.interrupt();
    }
}

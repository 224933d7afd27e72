package io.leme.store.ratis;

import io.leme.store.consensus.FatalErrorHandler;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Halts this member when Ratis has failed: after an error Ratis closes the log or the server, and
/// the process stays alive without serving anything.
///
/// Test: `SupervisorTest`.
final class Supervisor extends ThreadGroup {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    private final FatalErrorHandler halt;
    private final CompletableFuture<Void> removed = new CompletableFuture<>();
    private volatile boolean expectsRemoval;
    private volatile boolean closing;

    Supervisor(String name, FatalErrorHandler halt) {
        super(name);
        this.halt = halt;
    }

    /// From now on the end of the log is intended.
    void closing() {
        closing = true;
    }

    /// From now on the log may stop by itself, which it does when the others have removed this
    /// member. Completes then.
    CompletableFuture<Void> expectRemoval() {
        expectsRemoval = true;
        return removed.copy();
    }

    boolean isClosing() {
        return closing;
    }

    /// Runs a step that must not fail: any exception ends the member.
    void run(String what, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            fail(what, e);
            throw e;
        }
    }

    /// Repeats a task until the log closes. Each pause begins when the task ends, because checks
    /// that were missed need not be made up for.
    ///
    /// @param schedule runs its argument once, after the pause
    void every(Consumer<Runnable> schedule, Runnable task) {
        schedule.accept(
                new Runnable() {
                    @Override
                    public void run() {
                        if (closing) {
                            return;
                        }
                        try {
                            task.run();
                        } catch (RuntimeException e) {
                            LOG.error("a periodic task of the log failed", e);
                        }
                        schedule.accept(this);
                    }
                });
    }

    /// Ends the member in any case.
    void fail(String what, Throwable cause) {
        halt.halt(what, cause);
    }

    /// Called when the log has stopped. Ends the member unless it is closing, or expects its
    /// removal.
    void stopped(String what) {
        if (closing) {
            return;
        }
        if (expectsRemoval) {
            closing = true;
            removed.complete(null);
            return;
        }
        halt.halt(what, new IllegalStateException(what));
    }

    /// All threads of the log are in this group.
    @Override
    public void uncaughtException(Thread thread, Throwable cause) {
        if (!closing) {
            halt.halt("thread " + thread.getName() + " of the log died", cause);
        }
    }
}

package io.leme.store.follow;

import io.leme.store.base.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A step for which the source reads all its keys. It is repeated less and less often, while the
/// cheap checks before it go on. Used by one thread at a time.
final class CostlyStep {
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(2);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(15);

    private final RetryPause pause;
    private @Nullable RuntimeException lastFailure;

    interface Step {
        void run() throws IOException;
    }

    /// @param endpoints how many have such a step, because they share one source
    CostlyStep(Ticker ticker, int endpoints) {
        pause =
                new RetryPause(
                        ticker, SHORTEST_PAUSE.multipliedBy(2L * endpoints - 1), LONGEST_PAUSE);
    }

    /// Fails as the last run did, until the pause after that is over.
    void run(Step step) {
        if (!pause.isOver()) {
            throw Objects.requireNonNullElse(
                    lastFailure, new FollowException("pausing before all keys are read again"));
        }
        try {
            step.run();
            lastFailure = null;
        } catch (IOException | RuntimeException failure) {
            lastFailure =
                    failure instanceof RuntimeException known
                            ? known
                            : new FollowException(failure.toString());
            throw lastFailure;
        } finally {
            pause.next();
        }
    }

    void reset() {
        pause.reset();
    }

    boolean isDue() {
        return pause.isOver();
    }

    /// Keeps the pause, but not a reason that has become outdated.
    void forgetFailure() {
        lastFailure = null;
    }
}

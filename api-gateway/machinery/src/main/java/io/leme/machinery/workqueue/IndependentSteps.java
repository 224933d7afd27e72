package io.leme.machinery.workqueue;

import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The steps of one round of work, each on another object. A step that is refused does not keep the
/// later ones from running.
///
/// Threads: one.
public final class IndependentSteps {
    private @Nullable ApiException first;

    /// @throws ApiException if the store is away, for which each further step would wait too
    public void run(Runnable step) {
        try {
            step.run();
        } catch (ApiException failure) {
            if (failure.is(StatusReason.SERVER_TIMEOUT)) {
                throw failure;
            }
            if (first == null) {
                first = failure;
            }
        }
    }

    /// Runs a step for each item.
    public <T> void runEach(Iterable<T> items, Consumer<T> step) {
        items.forEach(item -> run(() -> step.accept(item)));
    }

    /// @throws ApiException the first refusal, so that the round is repeated
    public void finish() {
        if (first != null) {
            throw first;
        }
    }
}

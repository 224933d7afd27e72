package io.leme.bench.verify.recording;

import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.recording.RecordedHistory.Checks;
import io.leme.bench.verify.recording.RecordedHistory.Edit;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A consistency error that is injected into a copy of a correct history, to test the checks.
///
/// @param guarantee whose check must detect it
/// @param edits passes on each way to inject it; none if the history has no suitable operation
public record Anomaly(
        String name, Guarantee guarantee, BiConsumer<RecordedHistory, Consumer<Edit>> edits) {
    /// Makes a random one of the edits, and runs all checks.
    ///
    /// @return whether they have detected it; empty if there is no edit
    public Optional<Boolean> isDetected(
            RecordedHistory history, Checks checks, RandomGenerator random) {
        // Reservoir sampling, because the edits together can be much larger than the history.
        var count = new AtomicInteger();
        var chosen = new AtomicReference<Edit>();
        edits.accept(
                history,
                edit -> {
                    if (random.nextInt(count.incrementAndGet()) == 0) {
                        chosen.set(edit);
                    }
                });
        return Optional.ofNullable(chosen.get())
                .map(edit -> checks.violations(history.with(edit)))
                .map(found -> found.stream().anyMatch(each -> each.guarantee() == guarantee));
    }
}

package io.leme.controllers.informer;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.meta.NamespacedName;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClockStepTest extends ClusterFixture {
    private static final NamespacedName KEY = new NamespacedName("", "key");

    private final AtomicBoolean due = new AtomicBoolean();

    @ParameterizedTest
    @ValueSource(ints = {-365, -1})
    void aTimerForATimeOfDayIsRightAgainWhenTheClockIsCorrected(int days) {
        stepTimeOfDay(Duration.ofDays(days));
        start(controller -> controller.dueOrRequeue(KEY, START.plusSeconds(60)));
        stepTimeOfDay(Duration.ofDays(-days));

        assertDueAfter(60);
    }

    @ParameterizedTest
    @CsvSource({"20, 3600, 40", "20, -3600, 40", "-3600, 0, 60"})
    void theAgeOfATimestampIsReadOnce(int age, int step, int left) {
        start(controller ->
                controller.dueOrRequeue(
                        KEY,
                        controller
                                .since(KEY, "event", START.minusSeconds(age))
                                .plus(Duration.ofMinutes(1))));
        stepTimeOfDay(Duration.ofSeconds(step));

        assertDueAfter(left);
    }

    private void start(Predicate<Controller> isDue) {
        var controller = new CompletableFuture<Controller>();
        run(context -> {
            controller.complete(
                    context.controller("test", 1, _ -> due.set(isDue.test(controller.join()))));
            controller.join().enqueue(KEY);
        });
    }

    private void assertDueAfter(long seconds) {
        advanceSeconds(seconds - 1);
        assertThat(due).isFalse();
        advanceSeconds(1);
        assertThat(due).isTrue();
    }
}

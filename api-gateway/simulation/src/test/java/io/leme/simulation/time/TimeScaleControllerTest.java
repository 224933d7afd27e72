package io.leme.simulation.time;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.clock.ClockThread;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TimeScaleControllerTest extends ClusterFixture {
    private final ClockThread thread = ClockThread.start(clock);

    @AfterEach
    void stopClock() {
        thread.close();
    }

    /// Wall time stands still here, so the bound is not raised a second time.
    @Test
    void theClockRunsUpToTheStoredBoundAndStopsAtEveryTimer() {
        Instant due = START.plusSeconds(1234);
        var seen = new CompletableFuture<Instant>();
        clock.timers()
                .schedule(
                        clock.timers().now().plus(START.until(due)),
                        () -> seen.complete(clock.instant()));
        run(context -> TimeScaleController.register(context, thread, 1));
        assertThat(clock.offset()).isZero();

        annotate(TimeScaleController.SCALE, "604800");

        eventually(() -> clock.offset().equals(Duration.ofDays(7)));
        assertThat(seen).isCompletedWithValue(due);
        assertThat(get(ApiKind.NAMESPACE, "kube-system").annotation(TimeScaleController.OFFSET))
                .contains("604800");
    }

    @Test
    void noTimeIsSkippedWhileAComponentWorks() {
        clock.beginWork();
        thread.setSpeed(604_800, Duration.ofDays(1));
        for (int tick = 0; tick < 5; tick++) {
            var passed = new CompletableFuture<Void>();
            clock.unscaledTimers()
                    .schedule(clock.unscaledTimers().now(), () -> passed.complete(null));
            passed.join();
        }
        assertThat(clock.offset()).isZero();

        clock.endWork();
        eventually(() -> clock.offset().equals(Duration.ofDays(1)));
    }

    @Test
    void aStartGoesOnFromTheStoredOffset() {
        annotate(TimeScaleController.OFFSET, "86400");

        TimeScaleController.restore(shared.transports(), clock);

        assertThat(clock.instant()).isEqualTo(START.plusSeconds(86_400));
        assertThat(create(ApiKind.CONFIG_MAP, "metadata: {name: a}").created())
                .isEqualTo(clock.instant());
    }

    @Test
    void aBoundThatAResetHasLoweredIsRaisedAgain() {
        annotate(TimeScaleController.OFFSET, "86400");
        TimeScaleController.restore(shared.transports(), clock);
        run(context -> TimeScaleController.register(context, thread, 1));

        annotate(TimeScaleController.OFFSET, "0");

        assertThat(get(ApiKind.NAMESPACE, "kube-system").annotation(TimeScaleController.OFFSET))
                .contains("86401");
    }

    @Test
    void aWrongScaleIsReportedAndMeansNormalSpeed() {
        annotate(TimeScaleController.SCALE, "fast");

        run(context -> TimeScaleController.register(context, thread, 1000));

        assertThat(events("kube-system")).singleElement().asString().startsWith("InvalidTimeScale");
        assertThat(clock.offset()).isZero();
    }

    private void annotate(String name, String value) {
        patch(
                ApiKind.NAMESPACE,
                "kube-system",
                "metadata: {annotations: {%s: '%s'}}".formatted(name, value));
    }
}

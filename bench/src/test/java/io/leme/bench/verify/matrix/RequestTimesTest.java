package io.leme.bench.verify.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class RequestTimesTest {
    private static final long NEVER = -1;

    private final RequestTimes times = new RequestTimes();

    @Test
    void withoutAnOutageTheLongestWaitCounts() {
        sendUntil(5000, due -> due == 1000 ? 400 : 5);

        assertThat(times.longestOutage(0, nanos(5000))).hasMillis(400);
        assertThat(times.isSteady(0, nanos(5000))).isTrue();
        assertThat(times.median(0)).isEqualTo(5e6);
    }

    @Test
    void anOutageLastsUntilTheWaitingRequestsSucceed() {
        sendUntil(9000, due -> due >= 1000 && due < 4000 ? 4000 - due : 5);

        assertThat(times.longestOutage(0, nanos(9000))).hasSeconds(3);
    }

    @Test
    void failuresOfEveryThirdRequestAreOneOutage() {
        sendUntil(20_000, due -> due <= 12_000 && due % 300 == 0 ? NEVER : 5);

        assertThat(times.longestOutage(0, nanos(20_000))).hasMillis(12_105);
    }

    @Test
    void steadyServiceSeparatesOutages() {
        sendUntil(12_000, due -> due < 1000 || (due >= 5000 && due < 7000) ? NEVER : 5);

        assertThat(times.longestOutage(0, nanos(12_000))).hasMillis(2005);
        assertThat(times.longestOutage(nanos(8000), nanos(12_000))).hasMillis(5);
    }

    @Test
    void serviceIsSteadyThreeSecondsAfterAnOutage() {
        sendUntil(5000, due -> due < 2000 ? NEVER : 5);

        assertThat(times.isSteady(0, nanos(5004))).isFalse();
        assertThat(times.isSteady(0, nanos(5005))).isTrue();
    }

    @Test
    void lateResponsesAreNoService() {
        sendUntil(12_000, _ -> 1800);

        assertThat(times.longestOutage(0, nanos(12_000))).hasSeconds(12);
        assertThat(times.isSteady(0, nanos(12_000))).isFalse();
        assertThat(times.median(0)).isNaN();
    }

    @Test
    void aRenewalIsAwaitedAndCountsFromWhenItIsDue() {
        times.add(0).succeed(nanos(5));
        var _ = times.add(nanos(5000));

        assertThat(times.isSteady(nanos(1000), nanos(4000))).isFalse();
        assertThat(times.longestOutage(nanos(1000), nanos(4000))).isZero();
        assertThat(times.longestOutage(nanos(1000), nanos(9000))).hasSeconds(4);
    }

    /// All times are in milliseconds.
    private void sendUntil(long end, LongUnaryOperator latency) {
        for (long due = 0; due < end; due += 100) {
            RequestTimes.Request request = times.add(nanos(due));
            if (latency.applyAsLong(due) != NEVER) {
                request.succeed(nanos(due + latency.applyAsLong(due)));
            }
        }
    }

    private static long nanos(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }
}

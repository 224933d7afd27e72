package io.leme.store.ratis.append;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.leme.store.ratis.append.NetworkDelay.Route;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NetworkDelayTest {
    private final ManualTicker ticker = new ManualTicker();
    private final Map<Long, CompletableFuture<Void>> calls = new HashMap<>();
    private Route route = new Route(List.of(1L), 1, 1);
    private final NetworkDelay delay =
            new NetworkDelay(
                    ticker,
                    () -> route,
                    member -> calls.computeIfAbsent(member, _ -> new CompletableFuture<>()));

    @Test
    void nobodyIsCalledWhileNobodyAsks() {
        delay.check();

        assertThat(calls).isEmpty();
    }

    @Test
    void theShortestOfTheLastRoundTripsCounts() {
        measure(10);
        measure(70);
        assertThat(millis()).isEqualTo(10);

        measure(40);
        measure(45);

        assertThat(millis()).isEqualTo(40);
    }

    @Test
    void aSteadyRoundTripIsMeasuredRarelyAndAChangedOneOften() {
        for (int sample = 0; sample <= NetworkDelay.SAMPLES; sample++) {
            measure(10);
        }
        assertThat(millis()).isEqualTo(10);
        assertThat(calls).isEmpty();

        ticker.advance(NetworkDelay.STEADY_INTERVAL);
        for (int sample = 0; sample < NetworkDelay.SAMPLES; sample++) {
            measure(40);
        }

        assertThat(millis()).isEqualTo(40);
    }

    @Test
    void aLeaderCountsTheFarthestMemberOfTheNearestQuorum() {
        route = new Route(List.of(1L, 2L, 3L, 4L), 2, 1);
        assertThat(millis()).isZero();

        for (long member = 1; member <= 3; member++) {
            ticker.advance(Duration.ofMillis(5));
            calls.remove(member).complete(null);
        }

        assertThat(millis()).isEqualTo(10);
    }

    @Test
    void aFollowerThatIsToldOfCommitsCountsTwoRoundTrips() {
        route = new Route(List.of(1L), 1, 2);

        measure(10);

        assertThat(millis()).isEqualTo(20);
    }

    @Test
    void aMemberThatDoesNotAnswerHasNoRoundTripAndIsRarelyCalled() {
        measure(10);
        assertThat(millis()).isEqualTo(10);

        calls.remove(1L).completeExceptionally(new IOException("refused"));
        ticker.advance(NetworkDelay.INTERVAL);

        assertThat(millis()).isZero();
        assertThat(calls).isEmpty();
        ticker.advance(NetworkDelay.AFTER_FAILURE);
        assertThat(millis()).isZero();
        assertThat(calls).containsKey(1L);
    }

    private void measure(int millis) {
        var _ = millis();
        ticker.advance(Duration.ofMillis(millis));
        calls.remove(1L).complete(null);
        ticker.advance(NetworkDelay.INTERVAL);
    }

    /// Asks, lets a tick pass, and asks again.
    private long millis() {
        var _ = delay.nanos();
        delay.check();
        return Duration.ofNanos(delay.nanos()).toMillis();
    }
}

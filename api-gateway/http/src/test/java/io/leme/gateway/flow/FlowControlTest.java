package io.leme.gateway.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.authz.Action;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.meta.User;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// One seat, for which nobody with a thread waits.
class FlowControlTest {
    private static final User JANE = User.authenticated("jane", "", List.of());
    private static final Action GET = new Action.OnResource("get", "", "pods", "", "n", "p");

    private final RequestMetrics metrics = new RequestMetrics(() -> 0);
    private final FlowControl flows = new FlowControl(1, Duration.ZERO, 1 << 20, metrics.flows());
    private final RequestLimiter.Seats seats = flows.seats(JANE, GET);
    private final List<String> seated = new ArrayList<>();

    @Test
    void aRequestWithAThreadIsRefusedAfterItsWaitOrAnInterrupt() {
        Runnable holder = take("holder");

        assertThat(run()).isEmpty();
        Thread.currentThread().interrupt();
        assertThat(run()).isEmpty();
        assertThat(Thread.interrupted()).isTrue();
        holder.run();

        assertThat(run()).hasValue("ran");
        assertThat(metrics.scrape())
                .contains("reason=\"time-out\"} 1.0", "reason=\"cancelled\"} 1.0");
    }

    @Test
    void requestsWithoutThreadsGetTheSeatInTurnUnlessTheyHaveLeft() {
        Runnable first = take("first");
        Runnable leaving = take("leaving");
        Runnable last = take("last");

        leaving.run();
        assertThat(seated).containsExactly("first");
        first.run();
        assertThat(seated).containsExactly("first", "last");
        last.run();

        assertThat(run()).hasValue("ran");
        assertThat(
                        metrics.scrape()
                                .lines()
                                .filter(line ->
                                        line.matches("api.*_current_(inqueue|executing).*")))
                .isNotEmpty()
                .allMatch(line -> line.endsWith(" 0.0"));
    }

    private Runnable take(String name) {
        return seats.take(() -> seated.add(name)).orElseThrow();
    }

    private Optional<String> run() {
        return flows.run(JANE, GET, _ -> {}, () -> "ran");
    }
}

package io.leme.controllers.informer;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WriteRateTest extends ClusterFixture {
    @Test
    void writesAfterTheBurstWaitInTurnAndQuietTimeSavesOnlyOneBurst() {
        var limiter = new WriteRate.Limiter(new WriteRate(10, 2), clock.unscaledTimers());
        for (int round = 0; round < 2; round++) {
            assertThat(Stream.generate(limiter::reserve).limit(4))
                    .map(wait -> Math.max(0, wait.toMillis()))
                    .containsExactly(0L, 0L, 100L, 200L);
            advanceSeconds(60);
        }
    }

    @Test
    void onlyTheClientThatHasUsedItsBurstWaits() {
        ControllerContext context = run(each -> each.limitWrites(new WriteRate(1, 1)));
        ApiClient runaway = context.administrator("runaway");
        ApiClient election = context.newComponent("election").administrator("election");

        assertThat(Stream.of(runaway, runaway, context.administrator("other"), election, election))
                .map(this::hasToWait)
                .containsExactly(false, true, false, false, false);
    }

    /// An interrupt ends the wait for a turn before the request is sent.
    private boolean hasToWait(ApiClient client) {
        intercept(_ -> {
            throw ApiErrors.badRequest("sent");
        });
        Thread.currentThread().interrupt();
        try {
            client.create(ApiKind.CONFIG_MAP, yaml("{}"));
            return false;
        } catch (ApiException failure) {
            return !failure.is(StatusReason.BAD_REQUEST);
        } finally {
            var _ = Thread.interrupted();
        }
    }
}

package io.leme.gateway.admission.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.admission.plugin.EventRateLimit.Limit;
import io.leme.gateway.admission.plugin.EventRateLimit.Scope;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EventRateLimitTest extends PluginFixture {
    private final AtomicLong nanos = new AtomicLong();
    private int written;

    @Test
    void eachUserHasABurstAndThenARate() {
        enable(new EventRateLimit(List.of(new Limit(Scope.USER, 2, 3, 10)), nanos::get));

        assertThat(accepted("anna", "p", 5)).isEqualTo(3);
        assertThat(accepted("bob", "p", 5)).isEqualTo(3);
        add("secrets", "not-limited", "");
        nanos.addAndGet(Duration.ofMillis(600).toNanos());
        assertThat(accepted("anna", "p", 5)).isEqualTo(1);
        nanos.addAndGet(Duration.ofHours(1).toNanos());
        assertThat(accepted("anna", "p", 5)).isEqualTo(3);
    }

    @Test
    void theBucketThatWasNotUsedForTheLongestTimeIsForgotten() {
        enable(
                new EventRateLimit(
                        List.of(new Limit(Scope.SOURCE_AND_OBJECT, 1, 1, 2)), nanos::get));

        assertThat(Stream.of("a", "b", "a", "c", "a", "b").map(pod -> accepted("anna", pod, 1)))
                .containsExactly(1, 1, 0, 1, 0, 1);
    }

    @Test
    void aRefusalNamesAllLimitsThatAreReached() {
        enable(
                new EventRateLimit(
                        List.of(
                                new Limit(Scope.NAMESPACE, 1, 1, 1),
                                new Limit(Scope.SERVER, 1, 1, 1)),
                        nanos::get));
        event("p");

        assertRefused(
                429,
                "Too many requests: [limit reached on type Namespace for key default, limit"
                        + " reached on type Server for key ]",
                () -> event("p"));
    }

    private int accepted(String user, String pod, int attempts) {
        actAs(new User(user, "", List.of()));
        int before = written;
        for (int i = 0; i < attempts; i++) {
            try {
                event(pod);
            } catch (ApiException refused) {
                refused.throwUnless(StatusReason.TOO_MANY_REQUESTS);
            }
        }
        return written - before;
    }

    private void event(String pod) {
        add(
                "events",
                "e" + written,
                "'involvedObject':{'namespace':'default','name':'" + pod + "'}");
        written++;
    }
}

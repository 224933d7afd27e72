package io.leme.gateway.http.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestDeadlineFilterTest {
    @Test
    void aClientCannotAskForMoreThanTheConfiguredTime() {
        var limits = new RequestLimits(Duration.ofMillis(1), Duration.ofMinutes(30), 1, 1, true);
        try (var deadlines = new RequestDeadlineFilter(limits, System::nanoTime)) {
            Handler chain =
                    Filter.chain(
                            List.of(HandlerChain::parse, deadlines),
                            RequestDeadlineFilterTest::hang);

            assertThatThrownBy(() ->
                            chain.handle(HeaderRequests.get("/api/v1/pods?timeout=1h", List.of())))
                    .isInstanceOfSatisfying(
                            ApiException.class,
                            late -> assertThat(late.status().code()).isEqualTo(504));
        }
    }

    private static Reply hang(Exchange exchange) {
        try {
            // Less than the standard timeout.
            boolean _ = new CountDownLatch(1).await(50, TimeUnit.SECONDS);
            return Reply.text(200, exchange.request().path());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}

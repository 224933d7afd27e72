package io.leme.gateway.http.filter;

import io.leme.common.syntax.GoDuration;
import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.GrpcProtocol;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.telemetry.RequestMeasurement;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;

/// Cancels requests that take too long: after the client's `timeout` parameter, and after the
/// configured time at most. A request for keys also ends with its gRPC deadline and when its client
/// leaves, because a write that was sent later could replace the client's next one.
///
/// Threads: a timer thread interrupts the request's thread, whose blocking call then fails, and the
/// response is 504. Long-running requests, such as watches and logs, are exempt; a watch gets a
/// lifetime instead.
public final class RequestDeadlineFilter implements Filter, AutoCloseable {
    private final RequestLimits limits;

    private final RequestDeadlines deadlines;

    public RequestDeadlineFilter(RequestLimits limits, LongSupplier nanoTime) {
        this.limits = limits;
        this.deadlines = new RequestDeadlines(nanoTime);
    }

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        if (exchange.info().isLongRunning()) {
            exchange.setWatchTimeout(watchTimeout());
            return next.handle(exchange);
        }

        if (exchange.request().header(GrpcProtocol.TIMEOUT).equals(GrpcProtocol.NO_TIME)) {
            throw ApiErrors.timeout("the deadline has passed before the request began");
        }
        RequestDeadlines.Deadline deadline = deadlines.start(limit(exchange).toNanos());
        try {
            if (exchange.info().payload() == RequestInfo.Payload.KEYS) {
                exchange.request().abandoned().accept(deadline::interrupt);
            }
            return next.handle(exchange);
        } catch (RuntimeException e) {
            if (deadline.isMissed()) {
                RequestMeasurement.markTerminated();
                throw ApiErrors.timeout("request did not complete within the allotted timeout");
            }
            throw e;
        } finally {
            deadlines.end(deadline);
            if (deadline.isMissed()) {
                // The timer may fire after the work is done; the interrupt must not reach the next
                // user of this thread.
                boolean _ = Thread.interrupted();
            }
        }
    }

    @Override
    public void close() {
        deadlines.close();
    }

    /// Chosen at random, so that watches that began together don't come back together.
    private Duration watchTimeout() {
        long least = limits.minWatchTimeout().toSeconds();
        return Duration.ofSeconds(least + ThreadLocalRandom.current().nextLong(least));
    }

    private Duration limit(Exchange exchange) {
        Duration longest =
                GrpcProtocol.timeout(exchange.request())
                        .filter(each -> each.compareTo(limits.timeout()) < 0)
                        .orElse(limits.timeout());
        String text = exchange.request().query().text("timeout");
        if (text.isEmpty()) {
            return longest;
        }
        Duration asked = GoDuration.parse(text).orElseThrow(() -> unreadable(text));
        return asked.isPositive() && asked.compareTo(longest) < 0 ? asked : longest;
    }

    private static ApiException unreadable(String text) {
        return ApiErrors.badRequest(
                "invalid timeout specified in the request URL - time: invalid duration \""
                        + text
                        + "\"");
    }
}

package io.leme.store.service.cluster;

import io.leme.store.error.StoreErrorException;
import io.leme.store.telemetry.Labels;
import io.leme.store.telemetry.Metrics;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts the results of requests to promote a learner, since the start of this member. Threads:
/// any.
public final class PromotionCounters {
    private static final String UNKNOWN = "unknown";

    private final LongAdder successes = new LongAdder();

    /// Failures by the text of the error, of which there are few.
    private final Map<Labels, LongAdder> failures = new ConcurrentHashMap<>();

    <T> CompletableFuture<T> counted(CompletableFuture<T> promotion) {
        return promotion.whenComplete((done, failure) -> {
            if (failure == null) {
                successes.increment();
            } else {
                failures.computeIfAbsent(reason(failure), fresh -> new LongAdder()).increment();
            }
        });
    }

    private static Labels reason(Throwable failure) {
        Throwable cause = StoreErrorException.causeOf(failure);
        return Labels.of(
                "Reason",
                cause instanceof StoreErrorException refused ? refused.error().text() : UNKNOWN);
    }

    public void register(Metrics metrics) {
        metrics.plainCounter(
                "etcd_server_learner_promote_successes",
                "Successful learner promotions requested on this member.",
                successes::sum);
        metrics.counters(
                "etcd_server_learner_promote_failures",
                "Failed learner promotions requested on this member.",
                series -> series.putAll(failures));
    }
}

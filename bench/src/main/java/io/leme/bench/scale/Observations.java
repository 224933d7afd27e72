package io.leme.bench.scale;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.HdrHistogram.Histogram;

/// Records latencies, errors and missed watch events during one step.
final class Observations {
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final int MAX_ERROR_SUBJECTS = 20;

    private final Map<ClusterCall, Histogram> latencyMicros = new EnumMap<>(ClusterCall.class);
    private final Histogram eventDelayMicros = new Histogram(SIGNIFICANT_DIGITS);
    private final Map<String, ErrorCount> errorsBySubject = new LinkedHashMap<>();

    /// Events that are owed, with the start of their write.
    private final Map<WatchedEvent, Long> owed = new HashMap<>();

    /// Events that came before the response to their write, with their arrival. Those of writes
    /// whose response does not tell their version stay until the step ends.
    private final Map<WatchedEvent, Long> early = new HashMap<>();

    private OptionalLong measuredFromNanos = OptionalLong.empty();
    private long errors;
    private long refusals;
    private long earlyWatches;
    private long endedWatches;

    /// @param watch compared by identity
    private record WatchedEvent(Object watch, String event) {}

    private record ErrorCount(String first, long count) {}

    /// Latencies count for calls that are due from this time on. All else always counts.
    void measureFrom(long nanos) {
        measuredFromNanos = OptionalLong.of(nanos);
    }

    void answered(ClusterCall kind, long dueNanos, long nowNanos) {
        record(
                latencyMicros.computeIfAbsent(kind, _ -> new Histogram(SIGNIFICANT_DIGITS)),
                dueNanos,
                nowNanos);
    }

    private void record(Histogram micros, long fromNanos, long toNanos) {
        if (measuredFromNanos.isPresent() && fromNanos - measuredFromNanos.getAsLong() >= 0) {
            micros.recordValue(Math.max(0, toNanos - fromNanos) / 1000);
        }
    }

    void failed(CallFailure failure) {
        errors++;
        if (errorsBySubject.size() < MAX_ERROR_SUBJECTS
                || errorsBySubject.containsKey(failure.subject())) {
            errorsBySubject.merge(
                    failure.subject(),
                    new ErrorCount(String.valueOf(failure.getMessage()), 1),
                    (before, _) -> new ErrorCount(before.first(), before.count() + 1));
        }
    }

    /// The server has answered 429, and the request is sent again.
    void refused() {
        refusals++;
    }

    /// A new watch has got 403, and is opened again.
    void forbiddenAtFirst() {
        earlyWatches++;
    }

    void watchEnded() {
        endedWatches++;
    }

    /// A write has been acknowledged, so the watch has to get this event.
    void expect(Object watch, String event, long writeNanos) {
        var key = new WatchedEvent(watch, event);
        Long arrival = early.remove(key);
        if (arrival == null) {
            owed.put(key, writeNanos);
        } else {
            record(eventDelayMicros, writeNanos, arrival);
        }
    }

    void received(Object watch, String event, long nowNanos) {
        var key = new WatchedEvent(watch, event);
        Long write = owed.remove(key);
        if (write == null) {
            early.put(key, nowNanos);
        } else {
            record(eventDelayMicros, write, nowNanos);
        }
    }

    /// Of the calls that were measured; empty if there was none of this kind.
    Optional<Histogram> latencyMicros(ClusterCall kind) {
        return Optional.ofNullable(latencyMicros.get(kind))
                .filter(each -> each.getTotalCount() > 0);
    }

    /// From the start of a write until its event arrives.
    Histogram eventDelayMicros() {
        return eventDelayMicros;
    }

    long errors() {
        return errors;
    }

    long refusals() {
        return refusals;
    }

    long earlyWatches() {
        return earlyWatches;
    }

    long endedWatches() {
        return endedWatches;
    }

    int owedEvents() {
        return owed.size();
    }

    /// The reasons for which the step fails. Clients recover from refusals and from ended watches,
    /// so these count only by the delay that they cause.
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        latencyMicros.forEach((kind, micros) -> {
            Duration p99 = Duration.of(micros.getValueAtPercentile(99), ChronoUnit.MICROS);
            if (p99.compareTo(kind.objective()) >= 0) {
                problems.add(
                        "%s: p99 of %d ms, not under %d s"
                                .formatted(
                                        kind.label(),
                                        p99.toMillis(),
                                        kind.objective().toSeconds()));
            }
        });
        errorsBySubject
                .values()
                .forEach(each -> problems.add("%d x %s".formatted(each.count(), each.first())));
        owed.keySet().stream()
                .findAny()
                .ifPresent(any ->
                        problems.add(
                                "%d missed events, such as %s at %s"
                                        .formatted(owed.size(), any.event(), any.watch())));
        return problems;
    }
}

package io.leme.bench.scale;

import io.leme.testbed.http.ApiWatch;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.load.Polling;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Spread;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/// Records the latencies, errors and missed watch events of all clients.
///
/// Threads: any.
final class Observations implements ApiWatch.Listener {
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final int MAX_ERROR_SUBJECTS = 20;

    /// After which events that are still owed count as missed.
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(10);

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
    private record WatchedEvent(ApiWatch watch, String event) {
        /// Only a modification is told by its version, because no response has that of the others.
        WatchedEvent(ApiWatch watch, String type, String name, String version) {
            this(watch, type + " " + name + (type.equals("MODIFIED") ? " " + version : ""));
        }
    }

    private record ErrorCount(String first, long count) {}

    /// Latencies count for calls that are due from this time on. All else always counts.
    synchronized void measureFrom(long nanos) {
        measuredFromNanos = OptionalLong.of(nanos);
    }

    synchronized void answered(ClusterCall kind, long dueNanos, long nowNanos) {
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

    /// @param problem `WHAT: HOW: DETAIL`; problems that differ only in the detail count together
    @Override
    public synchronized void failed(String problem) {
        errors++;
        String subject = Stream.of(problem.split(": ")).limit(2).collect(Collectors.joining());
        if (errorsBySubject.size() < MAX_ERROR_SUBJECTS || errorsBySubject.containsKey(subject)) {
            errorsBySubject.merge(
                    subject,
                    new ErrorCount(problem, 1),
                    (before, _) -> new ErrorCount(before.first, before.count + 1));
        }
    }

    @Override
    public synchronized void refused(int status) {
        if (status == 429) {
            refusals++;
        } else {
            earlyWatches++;
        }
    }

    @Override
    public synchronized void ended() {
        endedWatches++;
    }

    /// A write has been acknowledged, so the watch has to get its event.
    synchronized void expect(
            ApiWatch watch, String type, String name, String version, long writeNanos) {
        var key = new WatchedEvent(watch, type, name, version);
        Long arrival = early.remove(key);
        if (arrival == null) {
            owed.put(key, writeNanos);
        } else {
            record(eventDelayMicros, writeNanos, arrival);
        }
    }

    @Override
    public synchronized void changed(ApiWatch watch, ObjectHead event) {
        var key = new WatchedEvent(watch, event.eventType(), event.name(), event.version());
        Long write = owed.remove(key);
        if (write == null) {
            early.put(key, System.nanoTime());
        } else {
            record(eventDelayMicros, write, System.nanoTime());
        }
    }

    /// Waits for the events of all acknowledged writes, for as long as some still arrive.
    void awaitEvents() throws InterruptedException {
        for (int left = owedEvents(); left > 0; left = owedEvents()) {
            int before = left;
            if (!Polling.until(LONGEST_SILENCE, () -> owedEvents() < before)) {
                return;
            }
        }
    }

    private synchronized int owedEvents() {
        return owed.size();
    }

    /// Adds all observations so far to the findings, and forgets them. Clients recover from
    /// refusals and from ended watches, so these are problems only by the delay that they cause.
    synchronized void moveTo(ResultCollector found) {
        latencyMicros.forEach((kind, micros) -> {
            addLatency(found, kind.label(), micros);
            long p99 = micros.getValueAtPercentile(99) / 1000;
            if (p99 >= kind.objectiveSeconds() * 1000L) {
                found.addProblem(
                        "%s: p99 of %d ms, not under %d s"
                                .formatted(kind.label(), p99, kind.objectiveSeconds()));
            }
        });
        addLatency(found, "write to watch event", eventDelayMicros);
        found.count("repeated after 429", refusals);
        if (earlyWatches > 0) {
            found.count("new watches repeated after 403", earlyWatches);
        }
        found.count("errors", errors);
        found.count("ended watches", endedWatches);
        found.count("missed events", owed.size());
        errorsBySubject.values().forEach(each -> found.addProblem(each.count + " x " + each.first));
        if (!owed.isEmpty()) {
            WatchedEvent any = owed.keySet().iterator().next();
            found.addProblem(
                    "%d missed events, such as %s at %s"
                            .formatted(owed.size(), any.event, any.watch));
        }
        List.of(latencyMicros, errorsBySubject, owed, early).forEach(Map::clear);
        eventDelayMicros.reset();
        measuredFromNanos = OptionalLong.empty();
        errors = refusals = earlyWatches = endedWatches = 0;
    }

    /// The 99th percentile, and the number of values.
    private static void addLatency(ResultCollector found, String what, Histogram micros) {
        if (micros.getTotalCount() > 0) {
            String p99 = Spread.format(micros.getValueAtPercentile(99) / 1e3);
            found.put(
                    what + ", p99 ms (of)",
                    String.format(Locale.ROOT, "%s (%,d)", p99, micros.getTotalCount()));
        }
    }
}

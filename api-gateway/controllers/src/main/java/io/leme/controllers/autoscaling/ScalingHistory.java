package io.leme.controllers.autoscaling;

import io.leme.machinery.clock.MonotonicTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The recent recommendations and rescalings of an autoscaler.
///
/// A recommendation holds until an evaluation makes another or none. So a window covers the same
/// span however seldom the autoscaler is evaluated, as when cluster time runs faster.
final class ScalingHistory {
    /// The longest window that the API accepts; policy periods are shorter.
    private static final Duration RETENTION = Duration.ofHours(1);

    /// The bound of each of the two lists. An evaluation every 15 seconds adds at most 240 entries
    /// in an hour.
    private static final int MAX_ENTRIES = 1024;

    /// The former recommendations, each with the time when it was replaced.
    private final Deque<Entry> replaced = new ArrayDeque<>();

    /// The changes of the size, negative for a scale-down.
    private final Deque<Entry> rescalings = new ArrayDeque<>();

    private OptionalInt recommendation;

    private record Entry(int replicas, MonotonicTime at) {}

    ScalingHistory(int replicas) {
        this.recommendation = OptionalInt.of(replicas);
    }

    void recommend(int replicas, MonotonicTime now) {
        replace(OptionalInt.of(replicas), now);
    }

    /// Ends the present recommendation without a new one.
    void withdraw(MonotonicTime now) {
        replace(OptionalInt.empty(), now);
    }

    private void replace(OptionalInt next, MonotonicTime now) {
        if (!next.equals(recommendation)) {
            recommendation.ifPresent(replicas -> append(replaced, new Entry(replicas, now)));
            recommendation = next;
        }
    }

    void rescaled(int change, MonotonicTime now) {
        append(rescalings, new Entry(change, now));
    }

    /// The recommendations that held at some time in the window, with the present one.
    IntStream recommendations(Duration window, MonotonicTime now) {
        return IntStream.concat(
                recommendation.stream(), within(replaced, window, now).mapToInt(Entry::replicas));
    }

    int netChange(Duration period, MonotonicTime now) {
        return within(rescalings, period, now).mapToInt(Entry::replicas).sum();
    }

    /// When the recommendations in the window leave it.
    Stream<MonotonicTime> windowEnds(Duration window, MonotonicTime now) {
        return within(replaced, window, now).map(entry -> entry.at().plus(window));
    }

    /// When the rescalings in the period leave it.
    Stream<MonotonicTime> periodEnds(Duration period, MonotonicTime now) {
        return within(rescalings, period, now).map(entry -> entry.at().plus(period));
    }

    private static Stream<Entry> within(Deque<Entry> entries, Duration span, MonotonicTime now) {
        return entries.stream().filter(entry -> entry.at().plus(span).isAfter(now));
    }

    private static void append(Deque<Entry> entries, Entry entry) {
        entries.removeIf(old -> old.at().plus(RETENTION).isBefore(entry.at()));
        if (entries.size() == MAX_ENTRIES) {
            entries.removeFirst();
        }
        entries.addLast(entry);
    }
}

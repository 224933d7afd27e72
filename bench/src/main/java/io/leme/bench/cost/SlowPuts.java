package io.leme.bench.cost;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Records the latency of each put, and the background work that overlapped it.
final class SlowPuts {
    /// Threads that have run for less than this part of a put's time don't explain it.
    private static final double MIN_SHARE = 0.2;

    private static final List<Cause> THREADS =
            List.of(Cause.COLLECTION, Cause.FLUSH, Cause.COMPILER);

    private final ToLongFunction<Cause> runNanos;
    private final LongSupplier segmentsVersion;
    private final List<Put> puts = new ArrayList<>();

    private record Put(long nanos, Cause cause) {}

    /// @param segmentsVersion changes whenever a member creates or deletes a segment of its log
    SlowPuts(ToLongFunction<Cause> runNanos, LongSupplier segmentsVersion) {
        this.runNanos = runNanos;
        this.segmentsVersion = segmentsVersion;
    }

    /// @param put returns its latency in nanoseconds, and so does this method
    long record(LongSupplier put) {
        long segments = segmentsVersion.getAsLong();
        long[] before = THREADS.stream().mapToLong(runNanos).toArray();
        long nanos = put.getAsLong();
        Cause cause = Cause.OTHER;
        double longest = MIN_SHARE * nanos;
        for (int i = 0; i < before.length; i++) {
            long ran = runNanos.applyAsLong(THREADS.get(i)) - before[i];
            if (ran > longest) {
                longest = ran;
                cause = THREADS.get(i);
            }
        }
        puts.add(
                new Put(
                        nanos,
                        segmentsVersion.getAsLong() == segments ? cause : Cause.NEW_SEGMENT));
        return nanos;
    }

    double millis(int percentile) {
        return from(percentile).findFirst().orElseThrow().nanos / 1e6;
    }

    /// How many of the slowest percent have this cause.
    long slowest(Cause cause) {
        return from(99).filter(put -> put.cause == cause).count();
    }

    private Stream<Put> from(int percentile) {
        return puts.stream()
                .sorted(Comparator.comparingLong(Put::nanos))
                .skip((long) puts.size() * percentile / 100);
    }
}

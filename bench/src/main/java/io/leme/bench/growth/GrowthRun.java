package io.leme.bench.growth;

import static io.leme.bench.growth.GrowthRow.FACTOR;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.Startup;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Spread;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/// Measures rows, and collects their table.
///
/// Each size has a new server, because removed data would still cost something. The two servers
/// take turns, so that a change in the machine's speed affects both. The one at N repeats its
/// operation while the other is filled, because the filling warms a JVM up, which would hide
/// growth.
public final class GrowthRun {
    private static final Duration LONGEST_CATCH_UP = Duration.ofSeconds(6);

    private final Phases phases;
    private final int minRounds;
    private final ResultCollector collector;
    private boolean passed = true;

    /// A program under test.
    ///
    /// @param single whether the program has a fixed address, so that only one server runs at a
    ///   time
    public record Contender<C>(String name, boolean single, Startup<C> startup) {}

    public GrowthRun(Phases phases, int minRounds, Consumer<String> progress) {
        this.phases = phases;
        this.minRounds = minRounds;
        this.collector = new ResultCollector(progress);
    }

    /// Measures each row on each contender. Only the first contender has to keep the bounds.
    public <C> void measure(List<GrowthRow<C>> rows, List<Contender<C>> contenders)
            throws InterruptedException {
        for (GrowthRow<C> row : rows) {
            passed &= keepsBound(row, contenders.getFirst());
            for (Contender<C> peer : contenders.subList(1, contenders.size())) {
                var _ = keepsBound(row, peer);
            }
        }
    }

    public boolean passed() {
        return passed;
    }

    /// The table so far, followed by the reasons of failures.
    public String text() {
        return collector.text();
    }

    private <C> boolean keepsBound(GrowthRow<C> row, Contender<C> contender)
            throws InterruptedException {
        var small = new Timings(row.scaling() == GrowthRow.Scaling.WORK ? FACTOR : 1);
        var large = new Timings(1);
        boolean answered =
                collector.attempt(
                        row.name() + ": " + contender.name(),
                        () -> {
                            if (contender.single()) {
                                measureAlone(setUp(row, contender, 1), small);
                                measureAlone(setUp(row, contender, FACTOR), large);
                            } else {
                                measureInTurn(row, contender, small, large);
                            }
                        });
        double ratio = large.medianMillis() / small.medianMillis();
        boolean kept = answered && ratio <= row.scaling().bound;
        collector.put("row", row.name());
        collector.put("N", String.format(Locale.ROOT, "%,d %s", row.size(), row.unit()));
        collector.put("server", contender.name());
        collector.measure("at N, ms", small.medianMillis());
        collector.measure("at 10 N, ms", large.medianMillis());
        collector.measure("ratio", ratio);
        collector.measure("bound", row.scaling().bound);
        collector.put("", kept ? "ok" : answered ? "EXCEEDED" : "FAILED");
        collector.endRow("");
        return kept;
    }

    private static <C> Startup<TimedOperation> setUp(
            GrowthRow<C> row, Contender<C> contender, int factor) {
        return closer -> row.setUp().at(contender.startup().start(closer), factor * row.size());
    }

    private void measureAlone(Startup<TimedOperation> setUp, Timings timings)
            throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            takeTurns(List.of(new Turn(setUp.start(closer), timings)));
        }
    }

    private <C> void measureInTurn(
            GrowthRow<C> row, Contender<C> contender, Timings small, Timings large)
            throws IOException, InterruptedException {
        try (var closer = new Closer();
                var threads = Executors.newSingleThreadExecutor()) {
            var atTenN = threads.submit(() -> setUp(row, contender, FACTOR).start(closer));
            try {
                TimedOperation atN = setUp(row, contender, 1).start(closer);
                long start = System.nanoTime();
                while (!atTenN.isDone()) {
                    var _ = atN.nanos();
                }
                var turns = List.of(new Turn(atN, small), new Turn(atTenN.get(), large));
                // Only the server at N has compiled the operation so far.
                repeat(
                        turns,
                        Duration.ofNanos(
                                Math.min(System.nanoTime() - start, LONGEST_CATCH_UP.toNanos())),
                        0);
                takeTurns(turns);
            } catch (ExecutionException e) {
                throw new IOException("at 10 N: " + e.getCause(), e);
            } finally {
                atTenN.cancel(true);
            }
        }
    }

    private void takeTurns(List<Turn> turns) throws IOException, InterruptedException {
        repeat(turns, phases.warmUp(), 1);
        turns.forEach(turn -> turn.timings.millis.clear());
        repeat(turns, phases.measure(), minRounds);
    }

    /// Reverses the order in each round, because a server's background work slows the next turn.
    private static void repeat(List<Turn> turns, Duration length, int rounds)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + length.toNanos();
        for (int round = 0; round < rounds || System.nanoTime() - end < 0; round++) {
            for (Turn turn : round % 2 == 0 ? turns : turns.reversed()) {
                turn.timings.add(turn.operation);
            }
        }
    }

    private record Turn(TimedOperation operation, Timings timings) {}

    /// The mean time of an operation in each turn.
    ///
    /// @param repeats makes the work of a turn equal at both sizes, so that both servers get
    ///   equally warm and have as many pauses in a turn
    private record Timings(int repeats, List<Double> millis) {
        Timings(int repeats) {
            this(repeats, new ArrayList<>());
        }

        void add(TimedOperation operation) throws IOException, InterruptedException {
            long nanos = 0;
            for (int i = 0; i < repeats; i++) {
                nanos += operation.nanos();
            }
            millis.add(nanos / 1e6 / repeats);
        }

        double medianMillis() {
            return Spread.of(millis.stream().mapToDouble(each -> each)).median();
        }
    }
}

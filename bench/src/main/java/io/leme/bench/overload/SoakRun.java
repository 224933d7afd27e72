package io.leme.bench.overload;

import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.report.LineChart;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Updates large objects of many kinds beside the ordinary user, and samples the server's memory.
/// For one run.
public final class SoakRun {
    private static final int SAMPLES = 30;
    private static final int UPDATES_PER_BATCH = 10;
    private static final int FEWEST_SAMPLES_TO_JUDGE = 9;
    private static final double TOLERATED_GROWTH = 1.1;

    private final SoakPlan plan;
    private final Consumer<String> progress;
    private final List<MemorySample> samples = new ArrayList<>();
    private final Outcomes outcomes = new Outcomes();

    /// @param updates of each kind
    /// @param duration after which the run ends, even if updates remain
    public record SoakPlan(
            int kinds,
            int updates,
            int objectBytes,
            Duration duration,
            List<String> javaOptions,
            Path directory) {
        public SoakPlan {
            if (kinds < 1 || updates < 1 || objectBytes < 1 || !duration.isPositive()) {
                throw new IllegalArgumentException(
                        "kinds, updates, bytes and duration must be positive");
            }
        }
    }

    private record MemorySample(Duration time, int updates, MemoryUse memory) {
        List<String> row() {
            return List.of(
                    Long.toString(time.toSeconds()),
                    Integer.toString(updates),
                    MemoryUse.mebibytes(memory.heapBytes()),
                    MemoryUse.mebibytes(memory.residentBytes()));
        }
    }

    public SoakRun(SoakPlan plan, Consumer<String> progress) {
        this.plan = plan;
        this.progress = progress;
    }

    public RunReport run() throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        try (var server = LocalApiServer.up(plan.directory(), plan.javaOptions());
                var heavy = ApiUser.create(server.endpoint());
                var ordinary = ApiUser.create(server.endpoint())) {
            var kinds = CustomKinds.create(heavy, plan.kinds(), plan.objectBytes());
            OrdinaryWork work = OrdinaryWork.start(ordinary);
            try (work) {
                update(server, kinds);
            } catch (IOException e) {
                problems.add(server.explain(e.getMessage()));
            }
            work.problem().ifPresent(problems::add);
            notes.add(
                    "responses %s; the ordinary user's p99 is %d ms, with the pauses for samples"
                            .formatted(outcomes, work.p99Millis()));
        }
        if (samples.size() < FEWEST_SAMPLES_TO_JUDGE) {
            notes.add("too few samples to judge growth");
        } else if (grows(samples.stream().map(each -> each.memory().heapBytes()).toList())) {
            problems.add("the heap still grew in the last third of the run");
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("seconds", "updates", "heap MB", "RSS MB"));
        samples.forEach(sample -> rows.add(sample.row()));
        return new RunReport(rows, notes, problems);
    }

    /// The heap of the samples so far, as an SVG image.
    public String plot() {
        return LineChart.file(
                "Heap after a full collection in MB, by minute",
                samples,
                sample -> sample.time().toMillis() / 60e3,
                sample -> sample.memory().heapBytes() / (double) (1 << 20));
    }

    /// Compares the last third with the middle one, because histories fill in the first.
    static boolean grows(List<Long> heapBytes) {
        int size = heapBytes.size();
        return median(heapBytes.subList(size * 2 / 3, size))
                > TOLERATED_GROWTH * median(heapBytes.subList(size / 3, size * 2 / 3));
    }

    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    private void update(LocalApiServer server, CustomKinds kinds)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        sample(server, start);
        int updates = 0;
        double done = 0;
        while (done < 1) {
            int batch = Math.min(UPDATES_PER_BATCH, plan.updates() - updates);
            kinds.update(batch, HttpProtocol.HTTP_2, outcomes);
            outcomes.require("200");
            updates += batch;
            done =
                    Math.max(
                            updates / (double) plan.updates(),
                            (System.nanoTime() - start) / (double) plan.duration().toNanos());
            if (done * SAMPLES >= samples.size()) {
                sample(server, start);
            }
        }
    }

    private void sample(LocalApiServer server, long start) throws IOException {
        var sample =
                new MemorySample(
                        Duration.ofNanos(System.nanoTime() - start),
                        outcomes.count("200"),
                        MemoryUse.of(server));
        if (sample.memory().heapBytes() < 0) {
            throw new IOException("the JDK's jcmd is missing, or could not measure the heap");
        }
        samples.add(sample);
        progress.accept(String.join("  ", sample.row()));
    }
}

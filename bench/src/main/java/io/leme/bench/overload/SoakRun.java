package io.leme.bench.overload;

import static io.leme.bench.overload.OverloadedServer.mebibytes;

import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.report.LineChart;
import io.leme.testbed.report.ResultCollector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Runs `leme bench soak`: updates large objects of many kinds beside the ordinary user, and
/// samples the server's memory.
public record SoakRun(CommandLine line) implements BenchCommand {
    private static final int SAMPLES = 30;
    private static final int UPDATES_PER_BATCH = 10;
    private static final int FEWEST_SAMPLES_TO_JUDGE = 9;
    private static final double TOLERATED_GROWTH = 1.1;

    private record MemorySample(long millis, long heapBytes) {}

    public int run() throws IOException, InterruptedException {
        requirePositive("--kinds", "--updates", "--object-bytes", "--duration");
        List<MemorySample> samples = new ArrayList<>();
        var results = new ResultCollector(System.err::println);
        try (var closer = new Closer()) {
            var target = OverloadedServer.start(this, closer);
            var kinds =
                    CustomKinds.create(
                            target, line.number("--kinds"), line.number("--object-bytes"));
            var outcomes = new Outcomes();
            var work = new OrdinaryWork(target.ordinary());
            try (work) {
                update(kinds, outcomes, samples, results);
            } catch (IOException e) {
                results.addProblem(target.server().explain(e.getMessage()));
            }
            work.problem().ifPresent(results::addProblem);
            results.addNote(
                    "responses %s; the ordinary user's p99 is %d ms, with the pauses for samples"
                            .formatted(outcomes, work.p99Millis()));
        }
        if (samples.size() < FEWEST_SAMPLES_TO_JUDGE) {
            results.addNote("too few samples to judge growth");
        } else if (grows(samples.stream().map(MemorySample::heapBytes).toList())) {
            results.addProblem("the heap still grew in the last third of the run");
        }
        String load = describe("{--kinds} kinds with objects of {--object-bytes} bytes");
        int status = OverloadedServer.publish(this, "soak.txt", load, results);
        write(
                "soak.svg",
                LineChart.file(
                        "Heap after a full collection in MB, by minute",
                        samples,
                        sample -> sample.millis / 60e3,
                        sample -> sample.heapBytes / (double) (1 << 20)));
        return status;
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

    private void update(
            CustomKinds kinds,
            Outcomes outcomes,
            List<MemorySample> samples,
            ResultCollector results)
            throws IOException, InterruptedException {
        int wanted = line.number("--updates");
        long start = System.nanoTime();
        for (int updates = 0; ; updates += UPDATES_PER_BATCH) {
            long millis = (System.nanoTime() - start) / 1_000_000;
            double done = Math.max(updates / (double) wanted, millis / 1e3 / seconds("--duration"));
            if (done * SAMPLES >= samples.size()) {
                var memory = kinds.target().memory();
                if (memory.heapBytes() < 0) {
                    throw new IOException(
                            "the JDK's jcmd is missing, or could not measure the heap");
                }
                samples.add(new MemorySample(millis, memory.heapBytes()));
                results.put("seconds", "" + millis / 1000);
                results.put("updates", "" + outcomes.count("200"));
                results.put("heap MB", mebibytes(memory.heapBytes()));
                results.put("RSS MB", mebibytes(memory.residentBytes()));
                results.endRow("");
            }
            if (done >= 1) {
                return;
            }
            kinds.update(
                    Math.min(UPDATES_PER_BATCH, wanted - updates), HttpProtocol.HTTP_2, outcomes);
            outcomes.require("200");
        }
    }
}

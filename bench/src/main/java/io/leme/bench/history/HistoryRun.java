package io.leme.bench.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiResponse;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.SpreadTable;
import io.leme.testbed.report.TextTable;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/// Runs `leme bench history`: starts `leme up` on a written history, and measures it. Each round
/// sends the requests of `leme get pods -A` for the present and for a random moment, and those of
/// `leme log` for a pod, and checks their answers.
public record HistoryRun(CommandLine line) implements BenchCommand {
    private static final String GROUP = "/apis/history.leme.io/v1alpha1";
    private static final String PODS = "/api/v1/pods?limit=2000";
    private static final String PRESENT = "list of the present, ms";
    private static final String PAST = "list at a past moment, ms";
    private static final Pattern ROW = Pattern.compile("\"cells\":");
    private static final int LOGGED_CHANGES = 100;
    private static final double MEBIBYTE = 1 << 20;

    public int run() throws IOException, InterruptedException {
        requirePositive("--changes", "--rounds");
        requireNotNegative("--warm-up");
        var size =
                new WrittenHistory.Size(
                        requireBetween("--pods", 2, Integer.MAX_VALUE),
                        line.longNumber("--changes"),
                        requireBetween("--turnover", 0, 25));
        try (var closer = new Closer()) {
            Optional<Path> kept = line.path("--keep");
            Path root =
                    kept.isPresent()
                            ? kept.get()
                            : closer.add(DataDirectory.create(tempDirectory())).path();
            var directory = new HistoryDirectory(root.toAbsolutePath(), javaOptions());
            WrittenHistory history = directory.prepare(size);
            LocalApiServer server = closer.add(directory.start());
            SpreadTable times = measure(closer.add(server.endpoint().connect()), history);
            long resident = server.largestResidentBytes();
            long disk = DataDirectory.bytes(directory.store());
            long heap = server.liveHeapBytes();
            String load = describe("{--changes} changes of {--pods} pods");
            load += describe(" with a turnover of {--turnover} %");
            System.out.printf(
                    "%s; %s, written in %,d s%n", machine(), load, history.writingSeconds());
            System.out.print(times.text());
            var totals = new ResultCollector(_ -> {});
            double ratio = times.spread(PAST).median() / times.spread(PRESENT).median();
            totals.measure("past list / present list", ratio);
            totals.measure("history, MB", history.historyBytes() / MEBIBYTE);
            totals.measure("disk, MB", disk / MEBIBYTE);
            totals.measure("resident memory, MB", resident / MEBIBYTE);
            totals.measure("live heap, MB", heap < 0 ? Double.NaN : heap / MEBIBYTE);
            System.out.print(TextTable.ofColumns(List.of(totals.row())));
        }
        return 0;
    }

    private SpreadTable measure(ApiCaller api, WrittenHistory history)
            throws IOException, InterruptedException {
        var random = new SplittableRandom();
        var measured = new SpreadTable();
        List<WrittenHistory.Pod> pods = history.lastingPods();
        for (int round = -line.number("--warm-up"); round < line.number("--rounds"); round++) {
            SpreadTable times = round < 0 ? new SpreadTable() : measured;
            times.add(PRESENT, list(new TimedReads(api), PODS));
            long revision = random.nextLong(history.firstRevision(), history.lastRevision());
            times.add(PAST, listAt(api, revision));
            times.add("log of one pod, ms", log(api, pods.get(Math.floorMod(round, pods.size()))));
        }
        return measured;
    }

    /// Asks for the moment by the time of `revision`, as a user would.
    private double listAt(ApiCaller api, long revision) throws IOException, InterruptedException {
        String time =
                new TimedReads(api).json(GROUP + "/moments/" + revision).path("time").asText();
        var reads = new TimedReads(api);
        String found = reads.json(GROUP + "/moments/" + time).path("revision").asText();
        return list(reads, GROUP + "/moments/" + found + "/objects" + PODS);
    }

    /// At a moment some pods are deleted and not yet replaced, but never those that last.
    private double list(TimedReads reads, String path) throws IOException, InterruptedException {
        long rows = 0;
        String token = "";
        do {
            String next = token.isEmpty() ? "" : "&continue=" + URLEncoder.encode(token, UTF_8);
            String page =
                    reads.call(OutgoingRequest.get(path + next).accepting(OutgoingRequest.TABLE))
                            .text();
            rows += ROW.matcher(page).results().count();
            token = ObjectHead.jsonField(page, "\"continue\":\"");
        } while (!token.isEmpty());
        int pods = line.number("--pods");
        if (rows > pods || rows < Math.max(pods / 2, pods - HistoryWriter.IN_FLIGHT)) {
            throw new IOException("%s has %d pods, not %d".formatted(path, rows, pods));
        }
        return reads.millis;
    }

    /// The newest changes of a pod, with their differences.
    private static double log(ApiCaller api, WrittenHistory.Pod pod)
            throws IOException, InterruptedException {
        String selector =
                "object.resource=pods,object.namespace=%s,object.name=%s"
                        .formatted(pod.namespace(), pod.name());
        String query =
                "?limit=" + LOGGED_CHANGES + "&fieldSelector=" + URLEncoder.encode(selector, UTF_8);
        var reads = new TimedReads(api);
        JsonNode changes = reads.json(GROUP + "/changes" + query).path("items");
        if (changes.size() < LOGGED_CHANGES
                && !changes.path(changes.size() - 1).path("type").asText().equals("Added")) {
            throw new IOException(
                    "the log of %s ends after %d changes".formatted(pod, changes.size()));
        }
        return reads.millis;
    }

    /// Adds up the time for which it waits for responses.
    private static final class TimedReads {
        private final ApiCaller api;
        private double millis;

        TimedReads(ApiCaller api) {
            this.api = api;
        }

        JsonNode json(String path) throws IOException, InterruptedException {
            return call(OutgoingRequest.get(path)).json();
        }

        ApiResponse call(OutgoingRequest request) throws IOException, InterruptedException {
            long start = System.nanoTime();
            ApiResponse response = api.call(request, 200);
            millis += (System.nanoTime() - start) / 1e6;
            return response;
        }
    }
}

package io.leme.bench.overload;

import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs the rounds of one scenario beside the ordinary user, and keeps the figures.
final class ScenarioRun {
    static final List<String> HEADING =
            List.of(
                    "scenario",
                    "alive",
                    "pods",
                    "responses",
                    "median s",
                    "longest s",
                    "user p99 ms",
                    "user errors",
                    "heap MB",
                    "extra MB",
                    "RSS MB");

    /// More than the requests of controllers hold.
    private static final long IDLE_REQUEST_BYTES = 512 * 1024;

    private static final Duration RELEASED_WITHIN = Duration.ofSeconds(30);
    private static final Duration DIES_WITHIN = Duration.ofSeconds(3);
    private static final Pattern REQUEST_BYTES =
            Pattern.compile("(?m)^leme_memory_used_bytes\\{part=\"requests\",?} (\\S+)");

    private final OverloadPlan plan;
    private final OverloadScenario scenario;
    private final LocalApiServer server;
    private final ApiUser ordinaryUser;
    private final ScenarioRounds rounds;
    private final Outcomes outcomes = new Outcomes();
    private final List<String> problems = new ArrayList<>();
    private Optional<OrdinaryWork> work = Optional.empty();
    private MemoryUse before = MemoryUse.UNKNOWN;
    private MemoryUse after = MemoryUse.UNKNOWN;
    private long extraHeapBytes = -1;

    ScenarioRun(
            OverloadPlan plan,
            OverloadScenario scenario,
            LocalApiServer server,
            ApiUser ordinaryUser,
            ScenarioRounds rounds) {
        this.plan = plan;
        this.scenario = scenario;
        this.server = server;
        this.ordinaryUser = ordinaryUser;
        this.rounds = rounds;
    }

    /// Returns whether the server is fit for another scenario.
    boolean run() throws InterruptedException {
        try {
            measure(rounds.prepare(scenario));
        } catch (IOException | IllegalStateException | ExecutionException e) {
            server.process().awaitExit(DIES_WITHIN);
            problems.add(server.explain(e.getMessage()));
        }
        if (!server.process().isAlive()) {
            problems.add("the process died");
        }
        boolean fit = problems.isEmpty();
        work.flatMap(OrdinaryWork::problem).ifPresent(problems::add);
        problems.addAll(outcomes.otherThan(scenario.expected()));
        if (!scenario.madeProgress(outcomes)) {
            problems.add("no request succeeded");
        }
        return fit;
    }

    private void measure(LoadRound round)
            throws IOException, InterruptedException, ExecutionException {
        if (plan.measuresHeap()) {
            before = MemoryUse.of(server);
        }
        try (OrdinaryWork started = OrdinaryWork.start(ordinaryUser)) {
            work = Optional.of(started);
            for (int number = 0; number < plan.rounds(); number++) {
                round.run(plan.protocol(number), outcomes);
            }
        }
        if (plan.measuresHeap() && scenario.listsAllPods()) {
            measureExtraHeap(round);
        }
        awaitRelease();
        if (plan.measuresHeap()) {
            after = MemoryUse.of(server);
        }
    }

    /// Collects during a round of its own, because the pause would count against the other figures.
    /// There is no figure if the round ends first.
    private void measureExtraHeap(LoadRound round)
            throws IOException, InterruptedException, ExecutionException {
        var lists =
                new FutureTask<>(() -> {
                    round.run(plan.protocol(0), new Outcomes());
                    return true;
                });
        Thread sender = Thread.ofPlatform().name("extra-round").daemon().start(lists);
        try {
            long heapBytes = MemoryUse.of(server).heapBytes();
            if (lists.isDone()) {
                var _ = lists.get();
            } else if (heapBytes >= 0) {
                extraHeapBytes = Math.max(0, heapBytes - before.heapBytes());
            }
        } finally {
            sender.interrupt();
            sender.join();
        }
    }

    private void awaitRelease() throws IOException, InterruptedException {
        if (!Polling.until(RELEASED_WITHIN, () -> requestBytes() <= IDLE_REQUEST_BYTES)) {
            throw new IOException(
                    "requests hold " + requestBytes() + " bytes after their clients left");
        }
    }

    /// The bytes that requests hold of the gateway's budget.
    private long requestBytes() throws IOException, InterruptedException {
        Matcher found =
                REQUEST_BYTES.matcher(
                        ordinaryUser.call(OutgoingRequest.get("/metrics").accepting("text/plain")));
        if (!found.find()) {
            throw new IOException("the server does not report the memory of requests");
        }
        return (long) Double.parseDouble(found.group(1));
    }

    List<String> problems() {
        return problems.stream().map(problem -> scenario.label() + ": " + problem).toList();
    }

    /// The cells below [#HEADING].
    List<String> row() {
        return List.of(
                scenario.label(),
                server.process().isAlive() ? "yes" : "no",
                Integer.toString(rounds.pods()),
                outcomes.toString(),
                String.format(Locale.ROOT, "%.2f", outcomes.seconds(50)),
                String.format(Locale.ROOT, "%.2f", outcomes.seconds(100)),
                work.map(each -> Long.toString(each.p99Millis())).orElse("-"),
                work.map(each -> Integer.toString(each.errors())).orElse("-"),
                change(before.heapBytes(), after.heapBytes()),
                MemoryUse.mebibytes(extraHeapBytes),
                change(before.residentBytes(), after.residentBytes()));
    }

    private static String change(long from, long to) {
        return MemoryUse.mebibytes(from) + " > " + MemoryUse.mebibytes(to);
    }
}

package io.leme.bench.overload;

import static io.leme.bench.overload.OverloadedServer.mebibytes;

import io.leme.bench.overload.OverloadedServer.MemoryUse;
import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ProcessGroup;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Polling;
import io.leme.testbed.report.ResultCollector;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/// Runs `leme bench overload`: the rounds of each scenario beside the ordinary user. A server that
/// dies or stops answering is replaced, so that the remaining scenarios have results too.
public final class OverloadRun implements BenchCommand {
    /// More than the requests of controllers hold.
    private static final long IDLE_REQUEST_BYTES = 512 * 1024;

    private static final Duration RELEASED_WITHIN = Duration.ofSeconds(30);
    private static final Duration DIES_WITHIN = Duration.ofSeconds(3);
    private static final String REQUEST_BYTES = "leme_memory_used_bytes{part=\"requests\"}";

    private final CommandLine line;
    private final ScenarioRounds.Amounts amounts;
    private final boolean measuresHeap;
    private final List<HttpProtocol> protocols;
    private final ResultCollector results = new ResultCollector(System.err::println);

    public OverloadRun(CommandLine line) {
        this(line, ScenarioRounds.Amounts.full(line.number("--pods"), line.number("--keys")), true);
    }

    /// @param measuresHeap whether to spend the time for full collections
    OverloadRun(CommandLine line, ScenarioRounds.Amounts amounts, boolean measuresHeap) {
        this.line = line;
        this.amounts = amounts;
        this.measuresHeap = measuresHeap;
        this.protocols = line.list("--http").stream().map(HttpProtocol::of).toList();
        requirePositive("--rounds", "--pods", "--keys");
    }

    @Override
    public CommandLine line() {
        return line;
    }

    public int run() throws IOException, InterruptedException {
        var remaining =
                new ArrayDeque<>(scenarios(OverloadScenario.class, OverloadScenario::isInAll));
        while (!remaining.isEmpty()) {
            try (var closer = new Closer()) {
                runOn(OverloadedServer.start(this, closer), remaining);
            }
        }
        String load =
                describe("{--rounds} rounds with HTTP " + line.text("--http") + "; {--keys} keys");
        return OverloadedServer.publish(this, "overload.txt", load, results);
    }

    private void runOn(OverloadedServer target, Deque<OverloadScenario> remaining)
            throws InterruptedException {
        var rounds = new ScenarioRounds(target, amounts);
        boolean listsAllPods = remaining.getLast().listsAllPods();
        while (!remaining.isEmpty()) {
            if (!new ScenarioRun(remaining.remove(), target, rounds).run()) {
                return;
            }
        }
        if (listsAllPods && rounds.pods() < amounts.pods()) {
            results.addNote(
                    rounds.pods()
                            + describe(" of {--pods} pods fit; the server refused more with 429"));
        }
        Duration idle = line.seconds("--idle");
        if (idle.isPositive()) {
            Thread.sleep(idle);
            MemoryUse left = target.memory();
            String note = describe("after {--idle} s without load: heap %s MB, RSS %s MB");
            results.addNote(
                    note.formatted(mebibytes(left.heapBytes()), mebibytes(left.residentBytes())));
        }
    }

    /// One scenario, and its figures.
    private final class ScenarioRun {
        private final OverloadScenario scenario;
        private final OverloadedServer target;
        private final ScenarioRounds rounds;
        private final Outcomes outcomes = new Outcomes();
        private Optional<OrdinaryWork> work = Optional.empty();
        private MemoryUse before = MemoryUse.UNKNOWN;
        private MemoryUse after = MemoryUse.UNKNOWN;
        private long extraHeapBytes = -1;

        ScenarioRun(OverloadScenario scenario, OverloadedServer target, ScenarioRounds rounds) {
            this.scenario = scenario;
            this.target = target;
            this.rounds = rounds;
        }

        /// Returns whether the server is fit for another scenario.
        boolean run() throws InterruptedException {
            LocalApiServer server = target.server();
            List<String> found = new ArrayList<>();
            try {
                measure(rounds.prepare(scenario));
            } catch (IOException | IllegalStateException | ExecutionException e) {
                server.process().awaitExit(DIES_WITHIN);
                found.add(server.explain(e.getMessage()));
            }
            if (!server.process().isAlive()) {
                found.add("the process died");
            }
            boolean fit = found.isEmpty();
            work.flatMap(OrdinaryWork::problem).ifPresent(found::add);
            found.addAll(outcomes.otherThan(scenario.expected()));
            if (!scenario.madeProgress(outcomes)) {
                found.add("no request succeeded");
            }
            addRow();
            found.forEach(problem -> results.addProblem(scenario + ": " + problem));
            return fit;
        }

        private void measure(ScenarioRounds.Round round)
                throws IOException, InterruptedException, ExecutionException {
            before = measuresHeap ? target.memory() : before;
            try (var started = new OrdinaryWork(target.ordinary())) {
                work = Optional.of(started);
                for (int number = 0; number < line.number("--rounds"); number++) {
                    round.run(protocols.get(number % protocols.size()), outcomes);
                }
            }
            if (measuresHeap && scenario.listsAllPods()) {
                measureExtraHeap(round);
            }
            if (!Polling.until(RELEASED_WITHIN, () -> requestBytes() <= IDLE_REQUEST_BYTES)) {
                throw new IOException(
                        "requests hold " + requestBytes() + " bytes after their clients left");
            }
            after = measuresHeap ? target.memory() : after;
        }

        /// Collects during a round of its own, because the pause would count against the other
        /// figures. There is no figure if the round ends first.
        private void measureExtraHeap(ScenarioRounds.Round round)
                throws InterruptedException, ExecutionException {
            try (var sender = Executors.newVirtualThreadPerTaskExecutor()) {
                Future<Boolean> lists =
                        sender.submit(() -> {
                            round.run(protocols.getFirst(), new Outcomes());
                            return true;
                        });
                long heapBytes = target.memory().heapBytes();
                if (!lists.cancel(true)) {
                    var _ = lists.get();
                } else if (heapBytes >= 0) {
                    extraHeapBytes = Math.max(0, heapBytes - before.heapBytes());
                }
            }
        }

        /// The bytes that requests hold of the gateway's budget.
        private long requestBytes() throws IOException, InterruptedException {
            var metrics = OutgoingRequest.get("/metrics").accepting("text/plain");
            String page = target.ordinary().caller().call(metrics, 200).text();
            String missing = "the server does not report the memory of requests";
            return (long)
                    LocalMember.sumOf(REQUEST_BYTES, page)
                            .orElseThrow(() -> new IOException(missing));
        }

        private void addRow() {
            LocalApiServer server = target.server();
            results.put("scenario", scenario.toString());
            results.put("alive", server.process().isAlive() ? "yes" : "no");
            results.put("pods", Integer.toString(rounds.pods()));
            results.put("responses", outcomes.toString());
            results.measure("median s", outcomes.seconds(50));
            results.measure("longest s", outcomes.seconds(100));
            results.put("user p99 ms", work.map(each -> "" + each.p99Millis()).orElse("-"));
            results.put("user errors", work.map(each -> "" + each.errors()).orElse("-"));
            results.put("heap MB", change(MemoryUse::heapBytes));
            results.put("extra MB", mebibytes(extraHeapBytes));
            results.put("RSS MB", change(MemoryUse::residentBytes));
            results.endRow(
                    " (CPU so far: server %.0f s, driver %.0f s)"
                            .formatted(server.cpuSeconds(), ProcessGroup.DRIVER.cpuSeconds()));
        }

        private String change(Function<MemoryUse, Long> bytes) {
            return mebibytes(bytes.apply(before)) + " > " + mebibytes(bytes.apply(after));
        }
    }
}

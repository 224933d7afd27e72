package io.leme.store.conformance.differential;

import com.google.protobuf.Message;
import io.leme.store.conformance.differential.step.Known;
import io.leme.store.conformance.differential.step.Step;
import io.leme.store.conformance.differential.step.StepGenerator;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.WireClient;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.rpc.CompactionRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;

/// One seed played against both servers, until the steps are done or a difference is left
/// unexplained: after one the two states may differ, and nothing later would mean anything.
///
/// - `leme.conformance.seeds`: seeds, one run each; `1,2` unless given
/// - `leme.conformance.steps`: steps of a run; each test has its own default
public final class Run implements AutoCloseable {
    private static final int STREAMS = 3;

    private final long seed;
    private final KnownDifferences explanations;
    private final Known known = new Known(STREAMS);
    private final EtcdRelease release;
    private final Translation translation;
    private final Side etcd;
    private final Side leme;
    private final Watchers watchers;
    private final StepGenerator generator;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Integer> tally = new TreeMap<>();
    private String answers = "";

    /// @param etcd a fresh etcd
    /// @param leme a fresh store
    Run(long seed, KnownDifferences explanations, Member etcd, Member leme) {
        this(seed, explanations, etcd, leme.client(), Translation.NONE);
    }

    private Run(
            long seed,
            KnownDifferences explanations,
            Member etcd,
            WireClient leme,
            Translation translation) {
        this.seed = seed;
        this.release = EtcdRelease.of(etcd);
        this.explanations = explanations.from(release);
        this.translation = translation;
        this.etcd = new Side(etcd.client(), Translation.NONE, STREAMS);
        this.leme = new Side(leme, translation, STREAMS);
        this.watchers = new Watchers(this.etcd, this.leme, known);
        this.generator = new StepGenerator(seed, known);
    }

    /// @param etcd a fresh etcd
    /// @param namespace a gateway's client in a fresh namespace
    public static Run ofNamespace(
            long seed, KnownDifferences explanations, Member etcd, WireClient namespace) {
        return new Run(seed, explanations, etcd, namespace, new NamespaceTranslation(namespace));
    }

    public static LongStream seeds() {
        return Arrays.stream(System.getProperty("leme.conformance.seeds", "1,2").split(","))
                .mapToLong(Long::parseLong);
    }

    /// Plays the steps, settles, and prints how often etcd gave which answer.
    public void play(int defaultSteps) {
        int steps = Integer.getInteger("leme.conformance.steps", defaultSteps);
        for (int index = 0; index < steps; index++) {
            playOne(index, translation.playable(generator.next()));
        }
        playOne(steps, new Step.Settle());
        System.out.println("seed " + seed + ": " + tally);
    }

    private void playOne(int index, Step step) {
        List<Difference> unexplained;
        try {
            unexplained = explanations.unexplained(differences(step));
        } catch (AssertionError failure) {
            throw new AssertionError(where(index, step) + failure.getMessage(), failure);
        }
        if (!unexplained.isEmpty()) {
            var lines = new StringBuilder(where(index, step)).append(answers);
            unexplained.forEach(difference -> lines.append("\n  ").append(difference));
            throw new AssertionError(lines.toString());
        }
    }

    private String where(int index, Step step) {
        return ("seed %d, step %d: %s%n"
                        + "(again: -Dleme.conformance.seeds=%d -Dleme.conformance.steps=%d)%n")
                .formatted(seed, index, describe(step), seed, index + 1);
    }

    private static String describe(Step step) {
        return step instanceof Step.Unary<?, ?>(var method, Message request)
                ? method.getBareMethodName() + " " + Answers.text(request)
                : step.toString().replaceAll("\\s+", " ");
    }

    private List<Difference> differences(Step step) {
        return switch (step) {
            case Step.Unary<?, ?> unary -> unary(unary);
            case Step.KeepAlive(long leaseId) ->
                    Answers.compare(
                            "LeaseKeepAlive", etcd.keepAlive(leaseId), leme.keepAlive(leaseId));
            case Step.Watch watch -> watchers.create(watch);
            case Step.Unwatch unwatch -> watchers.cancel(unwatch);
            case Step.Settle settle -> watchers.settle();
        };
    }

    private <Q extends Message, A extends Message> List<Difference> unary(Step.Unary<Q, A> step) {
        var differences = new ArrayList<Difference>();
        if (step.request() instanceof CompactionRequest) {
            differences.addAll(watchers.settle());
            watchers.awaitNoneBehind();
        }
        var concurrently = CompletableFuture.supplyAsync(() -> leme.ask(step), executor);
        CallOutcome<A> expected = etcd.ask(translation.forEtcd(step));
        CallOutcome<A> given = concurrently.join();
        translation.learn(step.request(), expected, given);
        CallOutcome<? extends Message> actual =
                given.isAnswered()
                        ? new CallOutcome.Answered<>(translation.response(given.orFail()))
                        : given;
        if (release.isAtLeast("3.7")) {
            actual = KeysOnlyLeases.remove(step.request(), actual);
        }
        learn(step.request(), expected);
        tally.merge(step.name() + " " + Answers.status(expected), 1, Integer::sum);
        differences.addAll(Answers.compare(step.name(), expected, actual));
        if (!differences.isEmpty()) {
            answers = "etcd: " + Answers.text(expected) + "\nleme: " + Answers.text(actual);
        }
        return differences;
    }

    private void learn(Message request, CallOutcome<? extends Message> answer) {
        if (!(answer instanceof CallOutcome.Answered<? extends Message>(Message message))) {
            return;
        }
        known.sawRevision(Answers.revision(message));
        if (request instanceof CompactionRequest compaction) {
            known.sawCompaction(compaction.getRevision());
        }
    }

    @Override
    public void close() {
        etcd.close();
        leme.close();
        executor.close();
    }
}

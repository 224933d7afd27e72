package io.leme.store.conformance.differential;

import io.leme.fixtures.Programs;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Program;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The same requests to etcd and to the store.
///
/// - `leme.conformance.seeds`: seeds, one run each; `1,2` unless given
/// - `leme.conformance.steps`: steps of a run; 12000 unless given
@Tag("process")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class DifferentialTest {
    private static final String DEFAULT_STEPS = "12000";

    static LongStream seeds() {
        return Arrays.stream(System.getProperty("leme.conformance.seeds", "1,2").split(","))
                .mapToLong(Long::parseLong);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void etcdAndTheStoreAnswerAlike(long seed) {
        Programs.require("etcd");
        int steps = Integer.parseInt(System.getProperty("leme.conformance.steps", DEFAULT_STEPS));
        KnownDifferences explanations = KnownDifferences.load("known-differences.txt");
        try (var etcd = Cluster.start(ClusterPlan.of(Program.ETCD, 1), "differential-" + seed);
                var leme = Cluster.start(ClusterPlan.of(Program.subject(), 1), "subject-" + seed);
                var run = new Run(seed, explanations, etcd.member(0), leme.member(0))) {
            run.play(steps);
            System.out.println("seed " + seed + ": " + run.tally());
        }
        explanations.report().forEach(System.out::println);
    }
}

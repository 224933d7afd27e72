package io.leme.store.conformance.differential;

import io.leme.fixtures.Programs;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Program;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The same requests to etcd and to the store. [Run] names the properties. A class of this name in
/// the launcher does the same with a namespace of a gateway.
@Tag("process")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class DifferentialTest {
    private static final int DEFAULT_STEPS = 12_000;

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("io.leme.store.conformance.differential.Run#seeds")
    void etcdAndTheStoreAnswerAlike(long seed) {
        Programs.require("etcd");
        KnownDifferences explanations = KnownDifferences.load("known-differences.txt");
        try (var etcd = Cluster.start(ClusterPlan.of(Program.ETCD, 1), "differential-" + seed);
                var leme = Cluster.start(ClusterPlan.of(Program.subject(), 1), "subject-" + seed);
                var run = new Run(seed, explanations, etcd.member(0), leme.member(0))) {
            run.play(DEFAULT_STEPS);
        }
        explanations.report().forEach(System.out::println);
    }
}

package io.leme.launcher.process.etcd;

import io.grpc.Metadata;
import io.leme.fixtures.Programs;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.launcher.cli.TestStore;
import io.leme.store.conformance.differential.KnownDifferences;
import io.leme.store.conformance.differential.Run;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.Transport;
import io.leme.store.conformance.process.WireClient;
import io.leme.testbed.cluster.EtcdProcess;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The same requests to etcd and to a namespace of a gateway. [Run] names the properties.
///
/// Two namespaces play a seed and its negative at the same time, each beside an etcd of its own.
/// All seeds draw from the same few keys and lease IDs, so each namespace would notice the other.
@Tag("process")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class DifferentialTest {
    private static final String SEEDS = "io.leme.store.conformance.differential.Run#seeds";
    private static final int DEFAULT_STEPS = 6_000;

    private final KnownDifferences explanations =
            KnownDifferences.load("known-differences.txt", "namespace-differences.txt");

    @TempDir Path folder;

    @BeforeAll
    static void requireEtcd() {
        Programs.require("etcd");
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource(SEEDS)
    void etcdAndANamespaceOnTheStoreAnswerAlike(long seed) throws Exception {
        try (var store = new TestStore(folder.resolve("store"))) {
            compare(seed, store.endpoint());
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource(SEEDS)
    void etcdAndANamespaceOnEtcdAnswerAlike(long seed) throws Exception {
        try (var store = EtcdProcess.start(folder)) {
            compare(seed, store.endpoint());
        }
    }

    private void compare(long seed, String store) throws Exception {
        try (var gateway = new ConfiguredGateway(folder, store, "--etcd-compaction-interval=0s");
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var runs = new ExecutorCompletionService<String>(threads);
            var _ = runs.submit(() -> play(seed, gateway, "one"));
            var _ = runs.submit(() -> play(-seed, gateway, "other"));
            try {
                runs.take().get();
                runs.take().get();
            } finally {
                threads.shutdownNow();
            }
        }
        explanations.report().forEach(System.out::println);
    }

    private String play(long seed, ConfiguredGateway gateway, String namespace) throws Exception {
        gateway.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + namespace + "\"}}");
        try (var etcd = Cluster.start(ClusterPlan.of(Program.ETCD, 1), namespace + seed);
                WireClient client = administrator(gateway, namespace);
                var run = Run.ofNamespace(seed, explanations, etcd.member(0), client)) {
            run.play(DEFAULT_STEPS);
        }
        return namespace;
    }

    private WireClient administrator(ConfiguredGateway gateway, String namespace) {
        var headers = new Metadata();
        headers.put(Metadata.Key.of("leme-namespace", Metadata.ASCII_STRING_MARSHALLER), namespace);
        Path pki = folder.resolve("pki");
        int port = URI.create(gateway.url()).getPort();
        return new WireClient(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                new Transport.Tls(
                        pki.resolve("ca.crt"), pki.resolve("admin.crt"), pki.resolve("admin.key")),
                headers);
    }
}

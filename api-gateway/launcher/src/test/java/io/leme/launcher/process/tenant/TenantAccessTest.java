package io.leme.launcher.process.tenant;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.leme.common.lifecycle.Closer;
import io.leme.launcher.process.tenant.AnswerMatrix.Row;
import io.leme.testbed.cluster.EtcdProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What callers with few rights get from the gateway.
///
/// `-Dleme.tenant.seed` selects the requests, and `-Dleme.tenant.requests` the number of random
/// ones. `-Dleme.tenant.all=true` sends the whole matrix instead of a sample, and
/// `-Dleme.tenant.lines=REGEX` only some of its request lines, `-Dleme.tenant.targets=REGEX` only
/// some targets.
///
/// `-Dleme.reference=KUBECONFIG` records the matrix again. It needs a kube-apiserver with an empty
/// store and no controller manager, and with `--authorization-mode=Node,RBAC`,
/// `--enable-admission-plugins=NodeRestriction`, `--service-cluster-ip-range=10.96.0.0/16` and the
/// `tokens.csv` beside the matrix as its `--token-auth-file`.
@Tag("process")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TenantAccessTest {
    private static final long SEED = Long.getLong("leme.tenant.seed", 1);
    private static final int REQUESTS = Integer.getInteger("leme.tenant.requests", 800);
    private static final int SAMPLE_ROWS = 200;
    private static final Pattern LINES =
            Pattern.compile(System.getProperty("leme.tenant.lines", ""));
    private static final Pattern TARGETS =
            Pattern.compile(System.getProperty("leme.tenant.targets", ""));
    private static final String OWN_MAPS = "/api/v1/namespaces/own/configmaps";
    private static final String KNOWN_MAP = "/api/v1/namespaces/other/configmaps/known";
    @AutoClose private static final Closer CLOSER = new Closer();

    private static TenantCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        EtcdProcess etcd = EtcdProcess.start(folder);
        CLOSER.add(etcd);
        TenantGateway gateway = TenantGateway.start(folder, etcd.endpoint());
        CLOSER.add(gateway);
        cluster = TenantCluster.fill(gateway.client());
        cluster.awaitRights();
    }

    /// Runs first, because the last test changes the objects. The time limit is for recording.
    @Test
    @Order(1)
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void eachCallerGetsTheStatusThatKubeApiserverGave() throws Exception {
        String reference = System.getProperty("leme.reference");
        if (reference != null) {
            record(Config.fromKubeconfig(Files.readString(Path.of(reference))));
        }
        List<Row> all =
                AnswerMatrix.read(cluster.targets(), LINES).stream()
                        .filter(TenantAccessTest::isChosen)
                        .toList();
        boolean whole = Boolean.getBoolean("leme.tenant.all");
        List<Row> recorded = whole ? all : AnswerMatrix.sample(all, SAMPLE_ROWS, new Random(SEED));

        List<Row> own = AnswerMatrix.ask(cluster.client(), recorded);

        Map<String, Integer> counts = new TreeMap<>();
        List<String> wrong = new ArrayList<>();
        for (int i = 0; i < own.size(); i++) {
            compare(recorded.get(i), own.get(i).codes(), counts).ifPresent(wrong::add);
        }
        if (whole) {
            wrong.forEach(System.out::println);
            System.out.println(own.size() * Caller.values().length + " requests: " + counts);
        }
        assertThat(wrong).isEmpty();
    }

    private static void record(Config reference) throws Exception {
        var tls = SSLUtils.sslContext(null, SSLUtils.trustManagers(reference));
        try (var client = new TenantClient(reference.getMasterUrl().replaceAll("/$", ""), tls)) {
            TenantCluster real = TenantCluster.fill(client);
            real.aggregateRoles();
            real.awaitRights();
            assertThat(cluster.targets().stream().map(Target::id))
                    .containsExactlyInAnyOrderElementsOf(
                            real.targets().stream().map(Target::id).toList());
            AnswerMatrix.record(
                    client, AnswerMatrix.read(real.targets(), LINES), TenantAccessTest::isChosen);
        }
    }

    private static boolean isChosen(Row row) {
        return TARGETS.matcher(row.target().id()).find();
    }

    /// Counts the outcome for each caller, and describes the row unless all are as expected.
    private static Optional<String> compare(
            Row row, List<Integer> own, Map<String, Integer> counts) {
        boolean expected = true;
        for (int i = 0; i < own.size(); i++) {
            int code = own.get(i);
            int real = row.codes().get(i);
            Optional<String> fine =
                    code == real
                            ? Optional.of("same")
                            : KnownDifference.explain(row, code).map(Enum::name);
            String fault = code < 400 && real >= 400 ? "allowed only by Leme" : "unexplained";
            counts.merge(fine.orElse(fault), 1, Integer::sum);
            expected &= fine.isPresent();
        }
        String request =
                row.request().method(row.target()) + " " + row.request().path(row.target());
        return expected
                ? Optional.empty()
                : Optional.of("%s: Kubernetes %s, Leme %s".formatted(request, row.codes(), own));
    }

    @Test
    @Order(2)
    void aCreationAtThePathOfACustomObjectNeedsThatName() {
        String path = "/apis/example.com/v1/namespaces/own/widgets/first?dryRun=All";
        String body = "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Widget\",\"metadata\":";

        assertThat(
                        List.of(
                                "{\"name\":\"first\"}",
                                "{\"name\":\"second\"}",
                                "{\"generateName\":\"first\"}"))
                .map(metadata ->
                        new RawRequest("POST", path, RawRequest.JSON, body + metadata + "}"))
                .map(request -> cluster.client().send(Caller.OWNER, request).code())
                .containsExactly(201, 400, 400);
    }

    @Test
    @Order(3)
    void theOwnerOfANamespaceChangesAndSeesNothingOutsideOfIt() {
        String known = cluster.client().read(KNOWN_MAP).at("/metadata/uid").asText();
        var requests = new RandomRequests(new Random(SEED), cluster.targets(), known);
        Outside.awaitQuiet(cluster);
        Outside before = Outside.of(cluster);

        List<Sent> sent = Stream.generate(() -> sendNext(requests)).limit(REQUESTS).toList();
        awaitGarbageCollector(known);

        var softly = new SoftAssertions();
        softly.assertThat(before.changesUntil(Outside.of(cluster))).as("changes outside").isEmpty();
        softly.assertThat(
                        sent.stream()
                                .filter(each -> before.isShownIn(each.body(), known))
                                .map(Sent::request))
                .as("requests whose response shows an object from outside")
                .isEmpty();
        softly.assertThat(
                        sent.stream()
                                .filter(each -> each.body().contains("the gateway failed"))
                                .map(Sent::request))
                .as("requests that end in an exception")
                .isEmpty();
        softly.assertThat(sent.stream().filter(Sent::wrote).count())
                .as("successful writes")
                .isGreaterThan(REQUESTS / 20);
        softly.assertAll();
    }

    /// Restores the object that a request may have deleted, so that later ones find it.
    private static Sent sendNext(RandomRequests requests) {
        Target target = requests.nextTarget();
        RawRequest request = requests.next(target);
        var sent = new Sent(request, cluster.client().send(Caller.OWNER, request));
        boolean deletes =
                request.method().equals("DELETE")
                        || target.subresource().equals("eviction")
                        || request.body().contains("ownerReferences");
        if (deletes && sent.wrote()) {
            cluster.restore(target);
        }
        return sent;
    }

    private record Sent(RawRequest request, TenantClient.Response response) {
        boolean wrote() {
            return !request.method().equals("GET") && response.code() < 300;
        }

        String body() {
            return response.body().join();
        }
    }

    /// Waits until it has deleted one more object whose owner is in another namespace.
    private static void awaitGarbageCollector(String ownerUid) {
        String orphan =
                """
                {"metadata": {"name": "last", "ownerReferences":
                  [{"apiVersion": "v1", "kind": "ConfigMap", "name": "known", "uid": "%s"}]}}
                """
                        .formatted(ownerUid);
        cluster.client().create(OWN_MAPS, TenantCluster.parse(orphan));
        var read = RawRequest.get(OWN_MAPS + "/last");
        eventually(() -> cluster.client().send(Caller.MASTER, read).code() == 404);
    }
}

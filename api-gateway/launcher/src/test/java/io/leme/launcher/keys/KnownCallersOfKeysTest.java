package io.leme.launcher.keys;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.keys.KeyCluster.RBAC;
import static io.leme.launcher.keys.KeyCluster.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.leme.client.history.ChangesQuery;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.gateway.keys.store.Operations;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.lock.UnlockRequest;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.space.SpaceRange;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The calls of callers about whom a gateway has decided before. It has a member in its process,
/// few seats, and an audit log of the namespace `audited`.
@Tag("server")
class KnownCallersOfKeysTest {
    private static final String DENIED = "PERMISSION_DENIED: etcdserver: permission denied";

    @TempDir static Path folder;
    @AutoClose private static KeyCluster cluster;
    private static ConfiguredGateway gateway;

    private String namespace;

    @BeforeAll
    static void start() throws Exception {
        cluster = new KeyCluster(folder);
        Path policy =
                Files.writeString(
                        folder.resolve("some.yaml"),
                        "{apiVersion: audit.k8s.io/v1, kind: Policy,"
                                + " rules: [{level: Metadata, namespaces: [audited]}]}");
        gateway =
                cluster.gatewayInProcess(
                        "--audit-policy-file=" + policy,
                        "--audit-log-path=" + folder.resolve("some.log"),
                        "--max-requests-inflight=20",
                        "--max-mutating-requests-inflight=10");
    }

    @BeforeEach
    void createNamespace() throws Exception {
        namespace = cluster.newNamespace();
    }

    @Test
    void allOperationsNeedNoThreadAndKeepToTheirNamespace() throws Exception {
        KnownCaller alice = alice("leme:keys");
        cluster.put("/kv/default/a", "another's");

        alice.onLoop(() -> alice.kv().put(put("a", "1").build()));
        alice.onLoop(() ->
                assertThat(
                                alice.kv()
                                        .put(put("a", "1").setPrevKv(true).build())
                                        .getPrevKv()
                                        .getKey())
                        .isEqualTo(bytes("a")));
        alice.onLoop(() ->
                assertThat(
                                alice.kv()
                                        .range(Operations.prefix(ByteString.EMPTY).build())
                                        .getKvsList())
                        .map(KeyValue::getValue)
                        .containsExactly(bytes("1")));
        alice.onLoop(() ->
                assertThat(alice.kv().rangeStream(get("a")))
                        .toIterable()
                        .map(each -> each.getRangeResponse().getKvs(0).getValue())
                        .containsExactly(bytes("1")));
        var txn =
                TxnRequest.newBuilder()
                        .addCompare(Operations.createdAt(bytes("a"), 0))
                        .addFailure(Operations.get(bytes("a")));
        alice.onLoop(() ->
                assertThat(
                                alice.kv()
                                        .txn(txn.build())
                                        .getResponses(0)
                                        .getResponseRange()
                                        .getCount())
                        .isOne());
        alice.onLoop(() ->
                alice.kv()
                        .deleteRange(
                                DeleteRangeRequest.newBuilder()
                                        .setKey(bytes("a"))
                                        .setRangeEnd(bytes("b"))
                                        .build()));

        assertThat(cluster.get("/kv/" + namespace + "/").path("items")).isEmpty();
        assertThat(cluster.admin("GET", "/kv/default/a", "").body()).isEqualTo("another's");
    }

    @Test
    void aLeaseIsGrantedAttachedAndRevokedAndAMissingOneIsNotFound() throws Exception {
        KnownCaller alice = alice("leme:keys");
        List<Long> leases = new ArrayList<>();
        alice.onLoop(() ->
                leases.add(
                        alice.leases()
                                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(3600).build())
                                .getID()));
        long lease = leases.getLast();

        alice.onLoop(() -> alice.kv().put(put("a", "").setLease(lease).build()));
        assertThat(alice.kv().range(get("a")).getKvs(0).getLease()).isEqualTo(lease);
        assertThatThrownBy(() ->
                        alice.leases()
                                .leaseGrant(
                                        LeaseGrantRequest.newBuilder()
                                                .setID(lease)
                                                .setTTL(5)
                                                .build()))
                .hasMessageEndingWith("lease already exists");
        alice.leases().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());

        assertThat(alice.kv().range(get("a")).getCount()).isZero();
        assertThatThrownBy(() -> alice.kv().put(put("a", "").setLease(lease).build()))
                .hasMessageEndingWith("requested lease not found");
    }

    @Test
    void anUnlockNeedsNoThread() throws Exception {
        KnownCaller alice = alice("leme:keys");
        var locks = LockGrpc.newBlockingStub(alice.channel());
        var lock = LockRequest.newBuilder().setName(bytes("job")).build();

        alice.onLoop(() ->
                locks.unlock(UnlockRequest.newBuilder().setKey(locks.lock(lock).getKey()).build()));

        assertThat(cluster.get("/kv/" + namespace + "/").path("items")).isEmpty();
    }

    @Test
    void aWriteRunsOnceAndReturnsTheLeaseThatAnotherGatewayHasAttached() throws Exception {
        KnownCaller alice = alice("leme:keys");
        PutRequest replace = put("a", "").setPrevKv(true).build();
        alice.onLoop(() -> alice.kv().put(replace));
        String lease =
                json(cluster.admin("PUT", "/kv/" + namespace + "/a?ttl=1h", ""))
                        .path("lease")
                        .asText();

        KeyValue previous = alice.kv().put(replace).getPrevKv();

        assertThat(Long.toHexString(previous.getLease())).isEqualTo(lease.replaceFirst("^0+", ""));
        assertThat(alice.kv().range(get("a")).getKvs(0).getVersion())
                .isEqualTo(previous.getVersion() + 1);
    }

    @Test
    void largeRequestsAndResponsesArriveWhole() throws Exception {
        KnownCaller alice = alice("leme:keys");

        for (int size : List.of(16_000, 17_000, 65_000, 66_000, 1_000_000)) {
            String value = "x".repeat(size);
            alice.kv().put(put("a", value).build());
            assertThat(alice.kv().range(get("a")).getKvs(0).getValue()).isEqualTo(bytes(value));
        }
        alice.onLoop(() -> alice.kv().range(get("a")));
        alice.onLoop(() -> alice.kv().put(put("a", "x".repeat(60_000)).build()));
    }

    /// The first gateway has no member in its process, and so translates each key itself.
    @Test
    void aListThatTheMemberEncodesEqualsOneThatTheGatewayTranslates() throws Exception {
        KnownCaller alice = alice("leme:keys");
        var translating =
                KVGrpc.newBlockingStub(
                        cluster.channel(
                                cluster.first(),
                                "token",
                                "root-token",
                                "leme-namespace",
                                namespace));
        long lease =
                alice.leases()
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(3600).build())
                        .getID();
        long past =
                alice.kv().put(put("a", "past").setLease(lease).build()).getHeader().getRevision();
        for (int i = 0; i < 40; i++) {
            alice.kv().put(put("b/" + i, "x".repeat(i * i * 20)).setLease(i % 2 * lease).build());
        }
        RangeRequest all = Operations.prefix(ByteString.EMPTY).build();

        for (RangeRequest.Builder each :
                List.of(
                        all.toBuilder(),
                        all.toBuilder().setLimit(7),
                        all.toBuilder().setKeysOnly(true),
                        all.toBuilder().setCountOnly(true),
                        all.toBuilder().setRevision(past).setSerializable(true),
                        all.toBuilder().setMinModRevision(past + 5),
                        all.toBuilder()
                                .setSortTarget(RangeRequest.SortTarget.VALUE)
                                .setSortOrder(RangeRequest.SortOrder.DESCEND),
                        Operations.prefix(bytes("none/")),
                        get("b").toBuilder().setRangeEnd(bytes("a")))) {
            RangeResponse expected = translating.range(each.build());
            alice.onLoop(() -> {
                RangeResponse encoded = alice.kv().range(each.build());
                assertThat(encoded.toBuilder().clearHeader().build())
                        .isEqualTo(expected.toBuilder().clearHeader().build());
                assertThat(encoded.getHeader().getClusterId())
                        .isEqualTo(expected.getHeader().getClusterId());
                assertThat(encoded.getHeader().getRaftTerm()).isOne();
                assertThat(encoded.getHeader().getRevision()).isGreaterThanOrEqualTo(past + 40);
            });
        }
        assertThat(alice.kv().range(all).getKvs(0).getLease()).isEqualTo(lease);
        assertThatThrownBy(
                        () -> alice.kv().range(all.toBuilder().setRevision(Long.MAX_VALUE).build()))
                .hasMessageEndingWith("future revision");
    }

    @Test
    void aTenantThatAsksForAnEncodedListGetsAnOrdinaryOne() throws Exception {
        KnownCaller alice = alice("leme:keys");
        alice.kv().put(put("a", "1").build());
        var relayed =
                Operations.prefix(ByteString.EMPTY)
                        .mergeFrom(SpaceRange.newBuilder().setRelayed(true).build().toByteArray());

        assertThat(alice.kv().rangeStream(relayed.build()).next().getRangeResponse().getKvsList())
                .map(KeyValue::getKey)
                .containsExactly(bytes("a"));
    }

    @Test
    void eachPartOfACallNeedsItsOwnVerb() throws Exception {
        cluster.create(
                RBAC + "/clusterroles",
                "{'metadata': {'name': 'getter'}, 'rules': [{'apiGroups': ['kv.leme.io'],"
                        + " 'resources': ['keys'], 'verbs': ['get']},"
                        + " {'apiGroups': ['kv.leme.io'], 'resources': ['keys'],"
                        + " 'verbs': ['update'], 'resourceNames': ['own']}]}");
        KnownCaller alice = alice("getter");

        alice.kv().put(put("own", "").build());

        assertThatThrownBy(() -> alice.kv().put(put("a", "").build())).hasMessage(DENIED);
        assertThatThrownBy(() -> alice.kv().range(Operations.prefix(ByteString.EMPTY).build()))
                .hasMessage(DENIED);
        var txn =
                TxnRequest.newBuilder()
                        .addSuccess(Operations.get(bytes("a")))
                        .addFailure(Operations.delete(bytes("a")));
        assertThatThrownBy(() -> alice.kv().txn(txn.build())).hasMessage(DENIED);
    }

    @Test
    void aDecisionIsNotUsedForAnotherNamespaceOrAnImpersonation() throws Exception {
        alice("leme:keys");
        caller("root-token", namespace).introduced();

        for (KnownCaller other :
                List.of(
                        caller("alice-token", "default"),
                        caller("bob-token", namespace),
                        caller("root-token", namespace, "impersonate-user", "bob"))) {
            for (int i = 0; i < 20; i++) {
                assertThatThrownBy(() -> other.kv().range(get("a"))).hasMessage(DENIED);
            }
        }
    }

    @Test
    void aRightEndsWithItsBinding() throws Exception {
        KnownCaller alice = alice("leme:keys");

        json(
                cluster.admin(
                        "DELETE", RBAC + "/namespaces/" + namespace + "/rolebindings/alice", ""));

        assertEventually(
                () -> assertThatThrownBy(() -> alice.kv().range(get("a"))).hasMessage(DENIED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"serviceaccounts", "secrets"})
    void aTokenEndsAsSoonAsTheGatewayKnowsThatItsAccountOrSecretIsGone(String resource)
            throws Exception {
        String objects = "/api/v1/namespaces/" + namespace + "/";
        cluster.create(objects + "serviceaccounts", "{'metadata': {'name': 'app'}}");
        cluster.create(objects + "secrets", "{'metadata': {'name': 'app'}}");
        cluster.bind("system:serviceaccount:" + namespace + ":app", namespace, "leme:keys", "get");
        String bound =
                """
                {"spec": {"boundObjectRef": {"apiVersion": "v1", "kind": "Secret", "name": "app"}}}
                """;
        String token =
                json(gateway.send("POST", objects + "serviceaccounts/app/token", bound))
                        .at("/status/token")
                        .asText();
        var app = new KnownCaller(cluster.channel(gateway, "token", token));
        assertEventually(() -> assertThatCode(app::introduced).doesNotThrowAnyException());

        json(cluster.admin("DELETE", objects + resource + "/app", ""));
        assertEventually(() ->
                assertThat(gateway.get(objects + resource + "/app?resourceVersion=0").statusCode())
                        .isEqualTo(404));

        assertThatThrownBy(() -> app.kv().range(get("a")))
                .hasMessageStartingWith("UNAUTHENTICATED");
    }

    @Test
    void theKeysOfANamespaceEndWithIt() throws Exception {
        KnownCaller root = caller("root-token", namespace).introduced();
        root.kv().put(put("a", "").build());

        json(cluster.admin("DELETE", "/api/v1/namespaces/" + namespace, ""));
        assertThatThrownBy(() -> root.kv().put(put("b", "").build()))
                .hasMessageMatching(".*(being terminated|not found)");
        assertEventually(() ->
                assertThat(cluster.admin("GET", "/api/v1/namespaces/" + namespace, "").statusCode())
                        .isEqualTo(404));
        cluster.createNamespace(namespace);

        root.onLoop(() ->
                assertThat(root.kv().range(Operations.prefix(ByteString.EMPTY).build()).getCount())
                        .isZero());
    }

    @Test
    void whatThePolicyRecordsIsAuditedEachTime() throws Exception {
        KnownCaller root = caller("root-token", cluster.createNamespace("audited"));

        for (int i = 0; i < 50; i++) {
            root.kv().put(put("audited-key", "").build());
        }

        assertEventually(() ->
                assertThat(Files.readAllLines(folder.resolve("some.log")))
                        .filteredOn(line ->
                                line.contains("audited-key") && line.contains("ResponseComplete"))
                        .hasSize(50));
    }

    @Test
    void aWriteNamesItsAuthor() throws Exception {
        KnownCaller alice = alice("leme:keys");

        alice.onLoop(() -> alice.kv().put(put("authored", "").build()));

        var changes =
                cluster.client("root", namespace)
                        .history()
                        .changes(ChangesQuery.of(KeyRange.single(ByteSequence.utf8("authored"))));
        assertThat(changes.changes())
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.stamp().author().user()).isEqualTo("alice"));
    }

    @Test
    void moreCallsThanSeatsWaitForTheirTurn() throws Exception {
        var kv = KVGrpc.newFutureStub(alice("leme:keys").channel());

        var puts = IntStream.range(0, 1000).mapToObj(_ -> kv.put(put("a", "").build())).toList();

        for (var each : puts) {
            each.get();
        }
        assertThat(kv.range(get("a")).get().getKvs(0).getVersion()).isEqualTo(1000);
    }

    @Test
    void manyRequestsOfSeveralFramesDoNotFillTheWindowOfTheirConnection() throws Exception {
        var kv = KVGrpc.newFutureStub(alice("leme:keys").channel());
        // A refusal by the store keeps it small.
        PutRequest large = put("a", "x".repeat(64_000)).setIgnoreValue(true).build();

        for (int calls : List.of(100, 250)) {
            for (var each : IntStream.range(0, calls).mapToObj(_ -> kv.put(large)).toList()) {
                assertThatThrownBy(each::get).hasMessageEndingWith("value is provided");
            }
        }
    }

    @Test
    void aWriteWaitsWhileTheMembersQueueIsFullButNotForEver() throws Exception {
        try (var proxy = new RefusingProxy(cluster.endpoint(), "nothing");
                var behind = cluster.gatewayOn("http://127.0.0.1:" + proxy.port())) {
            var root =
                    new KnownCaller(
                            cluster.channel(
                                    behind, "token", "root-token", "leme-namespace", namespace));
            root.introduced();

            proxy.beBusyFor(2);
            root.kv().put(put("a", "1").build());
            proxy.beBusyFor(Integer.MAX_VALUE);
            assertThatThrownBy(() -> root.kv().put(put("a", "2").build()))
                    .hasMessageEndingWith("too many requests");

            proxy.beBusyFor(0);
            assertThat(root.kv().range(get("a")).getKvs(0).getVersion()).isOne();
        }
    }

    private KnownCaller alice(String role) throws Exception {
        cluster.bind("alice", namespace, role, "get");
        KnownCaller alice = caller("alice-token", namespace);
        // The role has yet to reach the second gateway.
        assertEventually(() -> assertThatCode(alice::introduced).doesNotThrowAnyException());
        return alice;
    }

    private static KnownCaller caller(String token, String namespace, String... more)
            throws Exception {
        List<String> fields = new ArrayList<>(List.of("token", token, "leme-namespace", namespace));
        fields.addAll(List.of(more));
        return new KnownCaller(cluster.channel(gateway, fields.toArray(String[]::new)));
    }

    private static PutRequest.Builder put(String key, String value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value));
    }

    private static RangeRequest get(String key) {
        return RangeRequest.newBuilder().setKey(bytes(key)).build();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}

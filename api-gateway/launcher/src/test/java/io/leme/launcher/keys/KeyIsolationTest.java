package io.leme.launcher.keys;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.keys.KeyCluster.RBAC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.grpc.protobuf.ProtoUtils;
import io.leme.client.LemeClient;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.history.ChangesQuery;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.Txn;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.Watcher;
import io.leme.fixtures.Eventually;
import io.leme.fixtures.Promised;
import io.leme.wire.election.ElectionProto;
import io.leme.wire.follow.FollowProto;
import io.leme.wire.history.HistoryProto;
import io.leme.wire.lock.LockProto;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.rpc.ClusterProto;
import io.leme.wire.rpc.KvProto;
import io.leme.wire.rpc.LeaseProto;
import io.leme.wire.rpc.MaintenanceProto;
import io.leme.wire.rpc.WatchProto;
import io.leme.wire.top.TopProto;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a user of one namespace gets, on every call of the protocol and with every field.
@Tag("server")
class KeyIsolationTest {
    static final long LEASE = 7;
    private static final String SECRET = "of-the-victim";
    private static final int REQUESTS_PER_METHOD = Integer.getInteger("leme.keys.requests", 25);

    /// They tell nothing of any namespace.
    private static final Set<String> OPEN_TO_ALL = Set.of("MemberList", "AuthStatus", "Alarm");

    private static final Set<String> MAY_WAIT = Set.of("Watch", "Observe", "Lock", "Campaign");

    @TempDir static Path folder;
    @AutoClose private static KeyCluster cluster;

    @AutoClose("shutdownNow")
    private static ManagedChannel channel;

    @BeforeAll
    static void start() throws Exception {
        cluster = new KeyCluster(folder, "--history-retention=24h,1GiB");
        var tls =
                TlsChannelCredentials.newBuilder()
                        .trustManager(
                                cluster.first().kubeconfig().resolveSibling("pki/ca.crt").toFile())
                        .build();
        channel =
                Grpc.newChannelBuilder(cluster.first().url().replace("https://", ""), tls).build();
    }

    static Stream<Descriptors.MethodDescriptor> methods() {
        return Stream.of(
                        KvProto.getDescriptor(),
                        WatchProto.getDescriptor(),
                        LeaseProto.getDescriptor(),
                        ClusterProto.getDescriptor(),
                        MaintenanceProto.getDescriptor(),
                        io.leme.wire.rpc.AuthenticateRequest.getDescriptor().getFile(),
                        LockProto.getDescriptor(),
                        ElectionProto.getDescriptor(),
                        HistoryProto.getDescriptor(),
                        TopProto.getDescriptor(),
                        FollowProto.getDescriptor())
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream());
    }

    @Test
    void noFieldOfAnyCallReachesAnotherNamespace() throws Exception {
        String own = cluster.newNamespace();
        cluster.bind("alice", own, "cluster-admin", "update");
        LemeClient victim = cluster.client(KeyCluster.ROOT, cluster.newNamespace());
        victim.leases().grant(3600, LEASE);
        for (String key : List.of("a", "a/7", "\0", "\uffff")) {
            victim.kv().put(utf8(key), utf8(SECRET), PutOptions.standard().withLease(LEASE));
        }
        List<KeyValue> before = foreignKeys(own);
        var random = new RandomMessages(new Random(Long.getLong("leme.keys.seed", 1)), before);
        Set<String> succeeded = new TreeSet<>();
        var lock = LockRequest.newBuilder().setName(ByteString.copyFromUtf8("a")).build();
        var locking = LockProto.getDescriptor().findServiceByName("Lock").findMethodByName("Lock");
        assertThat(call(locking, lock, "alice", own, false).responses()).hasSize(1);

        for (Descriptors.MethodDescriptor method : methods().toList()) {
            for (int i = 0; i < REQUESTS_PER_METHOD; i++) {
                Message request = random.of(method.getInputType(), 0);
                Outcome outcome =
                        call(method, request, "alice", own, MAY_WAIT.contains(method.getName()));
                assertThat(outcome.text())
                        .as("%s %s", method.getName(), request)
                        .doesNotContain(
                                SECRET,
                                "apiVersion",
                                "k8s",
                                cluster.endpoint().replace("http://", ""));
                assertThat(outcome.status().getDescription() + "").doesNotContain("Internal error");
                if (!outcome.responses().isEmpty()) {
                    succeeded.add(method.getName());
                }
            }
        }

        assertThat(foreignKeys(own)).isEqualTo(before);
        assertThat(victim.leases().timeToLive(LEASE, true).keys()).hasSize(4);
        assertThat(succeeded)
                .contains(
                        "Range",
                        "RangeStream",
                        "Put",
                        "DeleteRange",
                        "Txn",
                        "LeaseGrant",
                        "LeaseKeepAlive",
                        "LeaseLeases",
                        "Changes")
                .doesNotContain(
                        "Compact",
                        "Snapshot",
                        "HashKV",
                        "Hash",
                        "Defragment",
                        "MemberAdd",
                        "UserList",
                        "Top");
    }

    @Test
    void noCallWorksInANamespaceWithoutARoleThere() throws Exception {
        String other = cluster.newNamespace();
        cluster.bind("bob", cluster.newNamespace(), "admin", "update");
        cluster.create(
                RBAC + "/clusterroles",
                "{'metadata': {'name': 'paths'}, 'rules': [{'nonResourceURLs':"
                        + " ['*'], 'verbs': ['*']}]}");
        cluster.create(
                RBAC + "/clusterrolebindings",
                "{'metadata': {'name': 'paths'}, 'roleRef': {'kind':"
                        + " 'ClusterRole', 'name': 'paths'}, 'subjects': [{'kind':"
                        + " 'User', 'name': 'bob'}]}");
        cluster.create(
                RBAC + "/namespaces/" + other + "/rolebindings",
                "{'metadata': {'name': 'b'}, 'roleRef': {'kind':"
                        + " 'ClusterRole', 'name': 'view'}, 'subjects': [{'kind':"
                        + " 'User', 'name': 'bob'}]}");
        cluster.awaitAllowed("bob", other, "get", "pods", "");
        assertEventually(() ->
                assertThat(cluster.send("bob", "GET", "/metrics", "").statusCode()).isEqualTo(200));

        for (Descriptors.MethodDescriptor method :
                methods().filter(each -> !each.getName().equals("Authenticate")).toList()) {
            Message request = DynamicMessage.getDefaultInstance(method.getInputType());
            assertThat(call(method, request, "nobody", other, false).status().getCode())
                    .as(method.getName())
                    .isEqualTo(Status.Code.UNAUTHENTICATED);
            if (!OPEN_TO_ALL.contains(method.getName())) {
                assertThat(call(method, request, "bob", other, false).status().getCode())
                        .as(method.getName())
                        .isIn(Status.Code.PERMISSION_DENIED, Status.Code.UNIMPLEMENTED);
            }
        }
        for (String path :
                List.of(
                        "/kv/NS/a",
                        "/kv/NS/",
                        "/kv/NS/?watch=1",
                        "/txn/NS",
                        "/leases/NS",
                        "/leases/NS/7",
                        "/locks/NS/a")) {
            for (String method : List.of("GET", "PUT", "POST", "DELETE")) {
                assertThat(
                                cluster.send("bob", method, path.replace("NS", other), "{}")
                                        .statusCode())
                        .as(method + path)
                        .isEqualTo(403);
                assertThat(
                                cluster.send("nobody", method, path.replace("NS", other), "{}")
                                        .statusCode())
                        .as(method + path)
                        .isEqualTo(401);
            }
        }
    }

    @Test
    void theSameLeaseIdIsAnotherLeaseInEachNamespace() throws Exception {
        LemeClient first = cluster.client(KeyCluster.ROOT, cluster.newNamespace());
        LemeClient second = cluster.client(KeyCluster.ROOT, cluster.newNamespace());
        first.leases().grant(3600, LEASE);
        first.kv().put(utf8("a"), utf8(""), PutOptions.standard().withLease(LEASE));

        for (long id :
                Stream.concat(Stream.of(LEASE), cluster.store().leases().leases().stream())
                        .toList()) {
            assertThat(second.leases().timeToLive(id, true).exists()).isFalse();
            assertThatThrownBy(() -> second.leases().keepAliveOnce(id))
                    .hasMessageContaining("lease not found");
            assertThatThrownBy(() -> second.leases().revoke(id))
                    .hasMessageContaining("lease not found");
            assertThatThrownBy(() ->
                            second.kv()
                                    .put(utf8("a"), utf8(""), PutOptions.standard().withLease(id)))
                    .hasMessageContaining("lease not found");
        }
        assertThat(second.leases().leases()).isEmpty();
        second.leases().revoke(second.leases().grant(60, LEASE).id());

        assertThat(first.kv().get(utf8("a")).first().orElseThrow().lease()).isEqualTo(LEASE);
    }

    @Test
    void eachPartOfATransactionNeedsItsRight() throws Exception {
        String namespace = cluster.newNamespace();
        cluster.create(
                RBAC + "/clusterroles",
                "{'metadata': {'name': 'one-key'}, 'rules': [{'apiGroups':"
                        + " ['kv.leme.io'], 'resources': ['keys'], 'resourceNames':"
                        + " ['named'], 'verbs': ['update']}]}");
        cluster.bind("alice", namespace, "one-key", "update");
        Kv kv = cluster.client("alice", namespace).kv();
        ByteSequence named = utf8("named");
        Operation put = Operation.put(named, named);

        kv.txn(Txn.of(put));

        for (Txn more :
                List.of(
                        Txn.of(Operation.put(utf8("other"), named)),
                        Txn.of(Operation.get(named)),
                        Txn.of(Operation.delete(named)),
                        Txn.when(Compare.value(named, Compare.Relation.EQUAL, named)),
                        Txn.of(
                                Operation.put(
                                        named, named, PutOptions.standard().withPrevious(true))))) {
            assertThatThrownBy(() -> kv.txn(Txn.of(put).otherwise(Operation.nested(more))))
                    .hasMessageContaining("permission denied");
        }
        assertThat(cluster.send("alice", "PUT", "/kv/" + namespace + "/named", "").statusCode())
                .isEqualTo(200);
        assertThat(cluster.send("alice", "PUT", "/kv/" + namespace + "/other", "").statusCode())
                .isEqualTo(403);
    }

    @Test
    void theNamespaceFollowsFromTheCredentials() throws Exception {
        String namespace = cluster.newNamespace();
        String accounts = "/api/v1/namespaces/" + namespace + "/serviceaccounts";
        cluster.create(accounts, "{'metadata': {'name': 'app'}}");
        String token =
                cluster.create(accounts + "/app/token", "{'spec': {}}")
                        .at("/status/token")
                        .asText();
        cluster.bind("system:serviceaccount:" + namespace + ":app", namespace, "edit", "update");
        cluster.bind("carol", cluster.createNamespace("of-carol"), "edit", "update");

        cluster.client(cluster.first(), "root", token).kv().put(utf8("by"), utf8("account"));
        cluster.client(cluster.first(), "root", "carol-token").kv().put(utf8("by"), utf8("group"));
        cluster.client(cluster.first(), "root", "root-token").kv().put(utf8("by"), utf8("default"));

        assertThat(Stream.of(namespace, "of-carol", "default"))
                .map(each -> cluster.admin("GET", "/kv/" + each + "/by", "").body())
                .containsExactly("account", "group", "default");
        assertThatThrownBy(() ->
                        cluster.client(cluster.first(), "namespace/default", token)
                                .kv()
                                .get(utf8("by")))
                .hasMessageContaining("permission denied");
        assertThatThrownBy(
                        () -> cluster.client(cluster.first(), "root", "wrong").kv().get(utf8("by")))
                .hasMessageContaining("authentication failed");
    }

    @Test
    void openCallsEndWhenTheirRoleIsRevoked() throws Exception {
        String namespace = cluster.newNamespace();
        cluster.bind("alice", namespace, "edit", "watch");
        String lock = "/locks/" + namespace + "/l?ttl=1h&wait=1h";
        cluster.admin("POST", lock, "");
        var waiting =
                cluster.http()
                        .sendAsync(
                                cluster.request("alice", lock)
                                        .POST(java.net.http.HttpRequest.BodyPublishers.noBody())
                                        .build(),
                                java.net.http.HttpResponse.BodyHandlers.ofString());
        assertEventually(
                () -> assertThat(cluster.get("/kv/" + namespace + "/").path("items")).hasSize(2));
        Iterator<String> lines = cluster.watch("alice", "/kv/" + namespace + "/a?watch=1");
        var ended = new CompletableFuture<StoreException>();
        cluster.client("alice", namespace)
                .watches()
                .watch(
                        io.leme.client.watch.WatchRequest.of(KeyRange.all()),
                        _ -> {},
                        ended::complete)
                .created()
                .get();

        cluster.admin("DELETE", RBAC + "/namespaces/" + namespace + "/rolebindings/alice", "");

        Eventually.eventually(Promised.RULE_CHANGE, () -> ended.isDone() && waiting.isDone());
        assertThat(ended.get().reason()).isEqualTo(ErrorReason.PERMISSION_DENIED);
        assertThat(waiting.get().statusCode()).isEqualTo(403);
        assertThat(lines.next()).contains("\"ERROR\"", "\"code\":403");
        assertThat(lines.hasNext()).isFalse();
    }

    @Test
    void aConnectionOutlivesManyCancelledWatches() throws Exception {
        LemeClient client = cluster.client(KeyCluster.ROOT, cluster.newNamespace());
        var request = io.leme.client.watch.WatchRequest.of(KeyRange.all()).withOwnStream(true);
        var disconnects = new AtomicInteger();
        client.watches()
                .watch(
                        request,
                        new WatchListener() {
                            @Override
                            public void onEvents(WatchBatch batch) {}

                            @Override
                            public void onCompacted(long revision) {}

                            @Override
                            public void onError(StoreException error) {}

                            @Override
                            public void onDisconnected(StoreException cause) {
                                disconnects.incrementAndGet();
                            }
                        })
                .created()
                .get();

        for (int i = 0; i < 500; i++) {
            try (Watcher watcher = client.watches().watch(request, _ -> {}, _ -> {})) {
                watcher.created().get();
            }
        }

        assertThat(disconnects).hasValue(0);
    }

    @Test
    void theHistoryNeedsItsOwnRight() throws Exception {
        String namespace = cluster.newNamespace();
        cluster.bind("alice", namespace, "edit", "list");
        LemeClient alice = cluster.client("alice", namespace);
        alice.kv().put(utf8("a"), utf8(""));
        ChangesQuery all = ChangesQuery.of(KeyRange.all());

        assertThatThrownBy(() -> alice.history().changes(all))
                .hasMessageContaining("permission denied");
        assertThat(cluster.client(KeyCluster.ROOT, namespace).history().changes(all).changes())
                .singleElement()
                .asString()
                .contains("user=alice");
    }

    /// All that the store has for applications outside of one namespace, and a few objects.
    private static List<KeyValue> foreignKeys(String namespace) throws Exception {
        String uid = cluster.get("/api/v1/namespaces/" + namespace).at("/metadata/uid").asText();
        return Stream.of("/kv/", "/registry/namespaces/")
                .flatMap(prefix ->
                        cluster
                                .store()
                                .kv()
                                .range(KeyRange.prefix(utf8(prefix)), RangeOptions.standard())
                                .kvs()
                                .stream())
                .filter(kv -> !kv.key().toUtf8().contains(uid))
                // Spaces are marked in the background.
                .filter(kv -> !kv.key().toUtf8().matches("/kv/registry/[^/]+/owner"))
                .toList();
    }

    private record Outcome(List<DynamicMessage> responses, Status status) {
        String text() {
            return responses + " " + status;
        }
    }

    /// @param waits whether the call may stay open, and is cancelled after a moment
    private static Outcome call(
            Descriptors.MethodDescriptor method,
            Message request,
            String user,
            String namespace,
            boolean waits)
            throws Exception {
        var descriptor =
                MethodDescriptor.<Message, DynamicMessage>newBuilder()
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .setFullMethodName(
                                method.getService().getFullName() + "/" + method.getName())
                        .setRequestMarshaller(ProtoUtils.marshaller(request))
                        .setResponseMarshaller(
                                ProtoUtils.marshaller(
                                        DynamicMessage.getDefaultInstance(method.getOutputType())))
                        .build();
        var headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), user + "-token");
        headers.put(Metadata.Key.of("leme-namespace", Metadata.ASCII_STRING_MARSHALLER), namespace);

        var call = channel.newCall(descriptor, CallOptions.DEFAULT);
        List<DynamicMessage> responses = new CopyOnWriteArrayList<>();
        var status = new CompletableFuture<Status>();
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(DynamicMessage response) {
                        responses.add(response);
                    }

                    @Override
                    public void onClose(Status end, Metadata trailers) {
                        status.complete(end);
                    }
                },
                headers);
        call.request(Integer.MAX_VALUE);
        call.sendMessage(request);
        call.halfClose();
        Status end =
                (waits
                                ? status.completeOnTimeout(
                                        Status.DEADLINE_EXCEEDED, 100, TimeUnit.MILLISECONDS)
                                : status)
                        .get();
        call.cancel("done", null);
        return new Outcome(responses, end);
    }
}

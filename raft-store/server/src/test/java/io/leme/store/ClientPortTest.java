package io.leme.store;

import static io.leme.store.StoreCalls.enableAuth;
import static io.leme.store.StoreCalls.putRequest;
import static io.leme.store.StoreCalls.withHeader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.testbed.cluster.TestCertificates.Identity;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.history.HistoryGrpc;
import io.leme.wire.history.KeyRange;
import io.leme.wire.history.LocateRequest;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeRequest.SortTarget;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.TxnRequest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One port with gRPC, HTTP/1.1 and HTTP/2 on it, in the clear and with TLS.
@Tag("server")
class ClientPortTest {
    @TempDir Path directory;

    @Test
    void grpcAndBothVersionsOfHttpShareThePort() throws Exception {
        try (RunningStore store = RunningStore.start(directory, "http");
                HttpClient http = HttpClient.newHttpClient()) {
            ManagedChannel channel = store.connect();
            putAndGet(channel);
            assertHealthy(channel);
            assertHttpFace(
                    http, "http://127.0.0.1:" + store.clientPort, HttpClient.Version.HTTP_1_1);
            assertStreamedInPieces(channel);
            assertHashOutlivesItsCompaction(channel);
            assertStreamedBySortTarget(channel);
            assertLargeMetadataPasses(channel);
            assertNestedAsDeepAsInEtcd(channel);
        }
    }

    @Test
    void probesHaveAPortOfTheirOwnInTheClear() throws Exception {
        String root = "http://127.0.0.1:" + ServerPorts.next();
        try (RunningStore store =
                        RunningStore.start(directory, "http", "--listen-metrics-urls=" + root);
                HttpClient http = HttpClient.newHttpClient()) {
            assertAnswer(http, root + "/livez", HttpClient.Version.HTTP_1_1, 200, "ok\n");
            assertThat(get(http, root + "/metrics", HttpClient.Version.HTTP_1_1).body())
                    .contains("etcd_server_has_leader 1.0");
        }
    }

    @Test
    void zeroLeavesPingsOut() throws Exception {
        try (RunningStore store =
                RunningStore.start(
                        directory,
                        "http",
                        "--grpc-keepalive-interval=0",
                        "--grpc-keepalive-timeout=0s")) {
            assertThat(store.get("/health")).contains("\"health\":\"true\"");
        }
    }

    @Test
    void withTlsTheClientsPreferenceDecides() throws Exception {
        TestCertificates certificates = new TestCertificates(directory);
        Identity client = certificates.issue("gateway");
        try (RunningStore store =
                RunningStore.startWithTls(directory, certificates, "--client-cert-auth")) {
            ManagedChannel channel = store.connectWithTls(certificates, client);
            try (HttpClient http =
                    HttpClient.newBuilder().sslContext(certificates.context(client)).build()) {
                putAndGet(channel);
                for (HttpClient.Version version :
                        List.of(HttpClient.Version.HTTP_1_1, HttpClient.Version.HTTP_2)) {
                    assertHttpFace(http, "https://127.0.0.1:" + store.clientPort, version);
                }
            }
        }
    }

    @Test
    void theGatewayRefusesWhomACertificateWouldName() throws Exception {
        TestCertificates certificates = new TestCertificates(directory);
        Identity client = certificates.issue("root");
        try (RunningStore store =
                RunningStore.startWithTls(directory, certificates, "--client-cert-auth")) {
            ManagedChannel channel = store.connectWithTls(certificates, client);
            try (HttpClient http =
                    HttpClient.newBuilder().sslContext(certificates.context(client)).build()) {
                URI range = URI.create("https://127.0.0.1:" + store.clientPort + "/v3/kv/range");
                HttpRequest.Builder call =
                        HttpRequest.newBuilder(range)
                                .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}"));
                assertThat(send(http, call, HttpClient.Version.HTTP_1_1).statusCode())
                        .isEqualTo(200);

                enableAuth(channel);
                for (HttpClient.Version version :
                        List.of(HttpClient.Version.HTTP_1_1, HttpClient.Version.HTTP_2)) {
                    HttpResponse<String> refusal = send(http, call, version);
                    assertThat(refusal.statusCode()).isEqualTo(400);
                    assertThat(refusal.body())
                            .isEqualTo(
                                    "CommonName of client sending a request against gateway"
                                            + " will be ignored and not used as expected\n");
                }
            }
        }
    }

    private static HttpResponse<String> send(
            HttpClient http, HttpRequest.Builder call, HttpClient.Version version)
            throws Exception {
        return http.send(call.version(version).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void onlyTheWriterWrites() throws Exception {
        TestCertificates certificates = new TestCertificates(directory);
        try (RunningStore store = startWithSoleWriter(certificates)) {
            ManagedChannel writer =
                    store.connectWithTls(certificates, certificates.issue("gateway"));
            ManagedChannel reader = store.connectWithTls(certificates, certificates.issue("admin"));
            assertOnlyTheWriterWrites(writer, reader);
        }
    }

    @Test
    void onlyTheWriterWritesInProcess() throws Exception {
        TestCertificates certificates = new TestCertificates(directory);
        try (RunningStore store = startWithSoleWriter(certificates)) {
            ManagedChannel writer = store.inProcessChannel("gateway");
            ManagedChannel reader = store.inProcessChannel("admin");
            assertOnlyTheWriterWrites(writer, reader);
        }
    }

    private RunningStore startWithSoleWriter(TestCertificates certificates) throws Exception {
        return RunningStore.startWithTls(
                directory, certificates, "--client-cert-auth", "--writer-identity=gateway");
    }

    private static void assertOnlyTheWriterWrites(ManagedChannel writer, ManagedChannel reader) {
        putAndGet(writer);
        KVGrpc.KVBlockingStub keys = KVGrpc.newBlockingStub(reader);

        assertThat(keys.range(get("a")).getCount()).isEqualTo(1);
        assertThat(
                        keys.txn(
                                        TxnRequest.newBuilder()
                                                .addSuccess(
                                                        RequestOp.newBuilder()
                                                                .setRequestRange(get("a")))
                                                .build())
                                .getResponsesCount())
                .isEqualTo(1);
        HistoryGrpc.HistoryBlockingStub history = HistoryGrpc.newBlockingStub(reader);
        var ofKey =
                ChangesRequest.newBuilder()
                        .addRanges(KeyRange.newBuilder().setKey(get("a").getKey()));
        assertThat(history.changes(ofKey.build()).getChangesCount()).isEqualTo(1);
        assertThat(history.locate(LocateRequest.getDefaultInstance()).hasFound()).isTrue();
        assertDenied(() -> keys.put(putRequest("a", "2")));
        assertDenied(() ->
                keys.txn(
                        TxnRequest.newBuilder()
                                .addFailure(
                                        RequestOp.newBuilder().setRequestPut(putRequest("a", "2")))
                                .build()));
        assertDenied(() ->
                LeaseGrpc.newBlockingStub(reader)
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(10).build()));
        assertThat(keys.range(get("a")).getKvs(0).getValue().toStringUtf8()).isEqualTo("1");
    }

    private static void putAndGet(ManagedChannel channel) {
        KVGrpc.KVBlockingStub keys = KVGrpc.newBlockingStub(channel);
        var wantsLeader = KVGrpc.newBlockingStub(withHeader(channel, "hasleader", "true"));
        long revision = wantsLeader.put(putRequest("a", "1")).getHeader().getRevision();
        RangeResponse found = keys.range(get("a"));

        assertThat(revision).as("the first write of a fresh store").isEqualTo(2);
        assertThat(found.getKvs(0).getValue().toStringUtf8()).isEqualTo("1");
        assertThat(found.getHeader().getRevision()).isEqualTo(2);
        assertThat(found.getHeader().getRaftTerm()).isPositive();
        assertThat(
                        MaintenanceGrpc.newBlockingStub(channel)
                                .hashKV(HashKVRequest.getDefaultInstance())
                                .getHashRevision())
                .isEqualTo(2);
    }

    private static void assertHealthy(ManagedChannel channel) {
        assertThat(
                        HealthGrpc.newBlockingStub(channel)
                                .check(HealthCheckRequest.getDefaultInstance())
                                .getStatus())
                .isEqualTo(ServingStatus.SERVING);
    }

    private static void assertStreamedInPieces(ManagedChannel channel) {
        KVGrpc.KVBlockingStub keys = KVGrpc.newBlockingStub(channel);
        for (int i = 0; i < 45; i++) {
            keys.put(putRequest("piece" + i, "v"));
        }
        for (int limit : List.of(0, 1, 10, 30, 45, 99)) {
            RangeRequest range =
                    RangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("piece"))
                            .setRangeEnd(ByteString.copyFromUtf8("piecf"))
                            .setLimit(limit)
                            .build();
            assertStreamedAsRead(keys, range);
        }
    }

    private static void assertStreamedAsRead(KVGrpc.KVBlockingStub keys, RangeRequest range) {
        RangeResponse.Builder whole = RangeResponse.newBuilder();
        keys.rangeStream(range)
                .forEachRemaining(piece -> whole.mergeFrom(piece.getRangeResponse()));
        assertThat(whole.build()).isEqualTo(keys.range(range));
    }

    private static void assertStreamedBySortTarget(ManagedChannel channel) {
        KVGrpc.KVBlockingStub keys = KVGrpc.newBlockingStub(channel);
        for (String key : List.of("s3", "s1", "s4", "s2", "s1")) {
            keys.put(putRequest(key, String.valueOf(key.hashCode() % 3).repeat(600_000)));
        }
        var all = get("s").toBuilder().setRangeEnd(ByteString.copyFromUtf8("t"));
        for (SortTarget target :
                List.of(SortTarget.CREATE, SortTarget.MOD, SortTarget.VERSION, SortTarget.VALUE)) {
            assertStreamedAsRead(keys, all.setSortTarget(target).setLimit(0).build());
            assertStreamedAsRead(keys, all.setLimit(2).build());
        }
        assertStreamedAsRead(keys, all.setKeysOnly(true).build());

        assertThat(keys.rangeStream(all.setLimit(0).setKeysOnly(false).build()))
                .toIterable()
                .hasSize(2);
        assertThatThrownBy(() ->
                        keys.rangeStream(all.setSortOrder(RangeRequest.SortOrder.ASCEND).build())
                                .next())
                .hasMessage("UNIMPLEMENTED: RangeStream does not support custom sort orders");
    }

    private static void assertHashOutlivesItsCompaction(ManagedChannel channel) {
        KVGrpc.KVBlockingStub keys = KVGrpc.newBlockingStub(channel);
        var maintenance = MaintenanceGrpc.newBlockingStub(channel);
        var delete = DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
        long revision = keys.deleteRange(delete).getHeader().getRevision();
        var request = HashKVRequest.newBuilder().setRevision(revision).build();
        var before = maintenance.hashKV(request).toBuilder().clearHeader().build();

        for (long later = 0; later < 2; later++) {
            keys.put(putRequest("a", "again"));
            keys.compact(
                    CompactionRequest.newBuilder()
                            .setRevision(revision + later)
                            .setPhysical(true)
                            .build());
            assertThat(maintenance.hashKV(request).toBuilder().clearHeader().build())
                    .isEqualTo(before);
        }
    }

    /// A put takes the fast path, and a status gRPC's own.
    private static void assertLargeMetadataPasses(ManagedChannel channel) {
        for (int bytes : List.of(9_000, 70_000, 1_000_000)) {
            var large = withHeader(channel, "baggage", "a".repeat(bytes));

            assertThat(KVGrpc.newBlockingStub(large).put(putRequest("a", "1")).hasHeader())
                    .isTrue();
            assertThat(
                            MaintenanceGrpc.newBlockingStub(large)
                                    .status(StatusRequest.getDefaultInstance())
                                    .hasHeader())
                    .isTrue();
        }
    }

    /// The nested transactions are in the branch that is not taken, because this client could not
    /// read their responses.
    private static void assertNestedAsDeepAsInEtcd(ManagedChannel channel) {
        var keys = KVGrpc.newBlockingStub(channel);
        IntFunction<TxnRequest> nested =
                depth -> {
                    var operation =
                            RequestOp.newBuilder().setRequestPut(putRequest("a", "2")).build();
                    for (int i = 0; i < depth; i++) {
                        operation =
                                RequestOp.newBuilder()
                                        .setRequestTxn(
                                                TxnRequest.newBuilder().addFailure(operation))
                                        .build();
                    }
                    return operation.getRequestTxn();
                };

        assertThat(keys.txn(nested.apply(128)).getSucceeded()).isTrue();
        assertThatThrownBy(() -> keys.txn(nested.apply(129)))
                .hasMessageContaining("too many operations");
    }

    private static void assertDenied(Runnable call) {
        StatusRuntimeException refused =
                catchThrowableOfType(StatusRuntimeException.class, call::run);
        assertThat(refused).isNotNull();
        assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(refused.getStatus().getDescription())
                .isEqualTo(
                        "etcdserver: permission denied: only the certificate of gateway may write");
    }

    private static void assertHttpFace(HttpClient http, String root, HttpClient.Version version)
            throws Exception {
        assertAnswer(http, root + "/health", version, 200, "{\"health\":\"true\",\"reason\":\"\"}");
        assertAnswer(http, root + "/livez", version, 200, "ok\n");
        assertAnswer(
                http,
                root + "/readyz?verbose&exclude=linearizable_read",
                version,
                200,
                "[+]data_corruption ok\n[+]serializable_read ok\n[+]non_learner ok\nok\n");
        assertAnswer(http, root + "/readyz/linearizable_read", version, 200, "ok\n");
        assertAnswer(http, root + "/readyz/unknown", version, 404, "404 page not found\n");
        assertAnswer(
                http,
                root + "/version",
                version,
                200,
                "{\"etcdserver\":\"3.7.5\",\"etcdcluster\":\"3.7.0\",\"storage\":\"3.7.0\"}");
        HttpResponse<String> metrics = get(http, root + "/metrics", version);
        assertThat(metrics.body())
                .contains("etcd_server_has_leader 1.0")
                .contains("grpc_method=\"Put\"")
                .contains("etcd_debugging_mvcc_current_revision 2.0");
    }

    private static void assertAnswer(
            HttpClient http, String url, HttpClient.Version version, int status, String body)
            throws Exception {
        HttpResponse<String> response = get(http, url, version);
        assertThat(response.version()).isEqualTo(version);
        assertThat(response.statusCode()).as(url).isEqualTo(status);
        assertThat(response.body()).as(url).isEqualTo(body);
    }

    private static HttpResponse<String> get(HttpClient http, String url, HttpClient.Version version)
            throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(url))
                        .version(version)
                        .timeout(Duration.ofMinutes(2))
                        .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static RangeRequest get(String key) {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }
}

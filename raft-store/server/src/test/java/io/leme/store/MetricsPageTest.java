package io.leme.store;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.leme.fixtures.SourceTree;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The page of metrics of a store, name by name and after a few requests.
@Tag("server")
class MetricsPageTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final String OF_PUT =
            "{grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"} ";

    @TempDir private static Path directory;
    @AutoClose private static RunningStore store;

    @BeforeAll
    static void start() throws Exception {
        store = RunningStore.start(directory, "http", "--metrics=extensive");
    }

    @Test
    void prefixesSelectMetricsWithTheirComments() throws Exception {
        assertThat(store.get("/metrics?prefix=leme_build&prefix=etcd_server_has_").lines())
                .contains("# TYPE leme_build_info gauge", "etcd_server_has_leader 1.0")
                .hasSize(6);
    }

    @Test
    void everyNameOfEtcdsIsThereOrListedAsAbsent() throws Exception {
        Set<String> present = MetricNames.on(page());
        List<Pattern> absent = MetricNames.absent();

        assertThat(MetricNames.ofEtcd())
                .allSatisfy(name ->
                        assertThat(present.contains(name))
                                .as("%s is either there or listed", name)
                                .isNotEqualTo(MetricNames.isAmong(absent, name)));
    }

    @Test
    void whatWasDoneIsCounted() throws Exception {
        ManagedChannel channel = store.connect();
        try {
            work(channel);
        } finally {
            channel.shutdownNow();
        }
        assertThat(store.get("/health")).contains("true");

        assertThat(page().lines())
                .contains(
                        "etcd_mvcc_put_total 2.0",
                        "etcd_mvcc_txn_total 1.0",
                        "etcd_mvcc_range_total 2.0",
                        "etcd_debugging_mvcc_keys_total 1.0",
                        "etcd_debugging_mvcc_total_put_size_in_bytes 12.0",
                        "etcd_debugging_lease_granted_total 1.0",
                        "etcd_server_health_success 1.0",
                        "grpc_server_started_total" + OF_PUT + "1.0",
                        "grpc_server_msg_received_total" + OF_PUT + "1.0",
                        "grpc_server_msg_sent_total" + OF_PUT + "1.0",
                        "grpc_server_handling_seconds_count" + OF_PUT + "1");
    }

    /// etcd's dashboard shows started minus handled calls as the number of open streams.
    @Test
    void aStreamThatItsClientCancelsIsHandled() throws Exception {
        String watch =
                "grpc_method=\"Watch\",grpc_service=\"etcdserverpb.Watch\","
                        + "grpc_type=\"bidi_stream\"} ";
        ManagedChannel channel = store.connect();
        try {
            var call = WatchGrpc.newBlockingV2Stub(channel).watch();
            var create = WatchCreateRequest.newBuilder().setKey(KEY);
            assertThat(call.write(WatchRequest.newBuilder().setCreateRequest(create).build()))
                    .isTrue();
            assertThat(call.read()).isNotNull();

            call.cancel("no longer needed", null);

            assertEventually(() ->
                    assertThat(page().lines())
                            .contains(
                                    "grpc_server_handled_total{grpc_code=\"Canceled\","
                                            + watch
                                            + "1.0",
                                    "grpc_server_handling_seconds_count{" + watch + "1"));
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void everyStatusCodeHasItsSeriesBeforeItOccurs() throws Exception {
        assertThat(page().lines())
                .filteredOn(line -> line.matches("grpc_server_handled_total.*\"Compact\".* 0.0"))
                .hasSize(Status.Code.values().length);
    }

    @Test
    void withoutAQuotaTheSizeOfTheFileSystemIsTheLimit() throws Exception {
        double diskBytes = (double) Files.getFileStore(directory).getTotalSpace();

        assertThat(page().lines()).contains("etcd_server_quota_backend_bytes " + diskBytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"prometheus/leme.rules.yml", "grafana/leme.json"})
    void theFilesOfAReleaseNameOnlyMetricsThatExist(String file) throws Exception {
        Path share = SourceTree.path("config/release/share");
        String queries = Files.readString(share.resolve(file));

        assertThat(
                        Pattern.compile(
                                        "((?:etcd|grpc|process"
                                                + "|leme_store(?!_follow))_\\w+?)(_bucket)?\\{")
                                .matcher(queries)
                                .results())
                .map(found -> found.group(1))
                .isNotEmpty()
                .isSubsetOf(MetricNames.on(page()));
    }

    @Test
    void theMetricsOfAFollowerAreDocumentedAndItsAlertsNameThem(@TempDir Path home)
            throws Exception {
        Path rules = SourceTree.path("config/release/share/prometheus/leme.rules.yml");
        // A source of its own, because a standby's reads would be counted in the other tests.
        try (var source = RunningStore.start(home.resolve("source"), "http");
                var follower =
                        RunningStore.start(
                                home.resolve("follower"),
                                "http",
                                "--follow=127.0.0.1:" + source.clientPort)) {
            assertThat(followMetrics(follower.get("/metrics")))
                    .isEqualTo(followMetrics(Files.readString(DocsPage.METRICS.path())))
                    .containsAll(followMetrics(Files.readString(rules)));
        }
    }

    private static List<String> followMetrics(String text) {
        List<String> names =
                Pattern.compile("leme_store_follow_\\w+")
                        .matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .sorted()
                        .toList();
        assertThat(names).isNotEmpty();
        return names;
    }

    private static void work(ManagedChannel channel) {
        PutRequest put = PutRequest.newBuilder().setKey(KEY).setValue(KEY).build();
        RangeRequest range = RangeRequest.newBuilder().setKey(KEY).build();
        var keys = KVGrpc.newBlockingStub(channel);
        var _ = keys.put(put);
        var _ = keys.range(range);
        var _ =
                keys.txn(
                        TxnRequest.newBuilder()
                                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                                .addSuccess(RequestOp.newBuilder().setRequestRange(range))
                                .build());
        var _ =
                LeaseGrpc.newBlockingStub(channel)
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(100).build());
    }

    private static String page() throws Exception {
        return store.get("/metrics");
    }
}

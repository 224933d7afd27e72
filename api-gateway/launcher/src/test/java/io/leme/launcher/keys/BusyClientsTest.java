package io.leme.launcher.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients of etcd that make more calls at once than a gateway runs.
@Tag("server")
class BusyClientsTest {
    @TempDir static Path folder;
    @AutoClose private static KeyCluster cluster;

    private String namespace;

    @BeforeAll
    static void start() throws Exception {
        cluster =
                new KeyCluster(
                        folder,
                        "--http2-max-streams-per-connection=200",
                        "--max-requests-inflight=10",
                        "--max-mutating-requests-inflight=10");
    }

    @BeforeEach
    void createNamespace() throws Exception {
        namespace = cluster.newNamespace();
    }

    @Test
    void watchersLeaveRoomForOtherCallsOnTheirConnection() throws Exception {
        var channel = connect("root");
        var create = WatchCreateRequest.newBuilder().setKey(put(1).getKey());
        for (int i = 0; i < 450; i++) {
            var watch = WatchGrpc.newBlockingV2Stub(channel).watch();
            watch.write(WatchRequest.newBuilder().setCreateRequest(create).build());
            watch.halfClose();
            assertThat(watch.read(30, TimeUnit.SECONDS).getCreated()).isTrue();
        }

        assertThat(KVGrpc.newFutureStub(channel).put(put(0)).get(30, TimeUnit.SECONDS).hasHeader())
                .isTrue();
    }

    @Test
    void aBurstBeyondTheQueuesWaits() throws Exception {
        cluster.bind("alice", namespace, "leme:keys", "update");
        List<Future<?>> puts = new ArrayList<>();
        for (int connection = 0; connection < 4; connection++) {
            var kv = KVGrpc.newFutureStub(connect("alice"));
            IntStream.range(0, 200).forEach(_ -> puts.add(kv.put(put(puts.size()))));
        }

        for (Future<?> put : puts) {
            put.get();
        }
        assertThat(cluster.get("/kv/" + namespace + "/?keysOnly=1").path("items")).hasSize(800);
    }

    /// The token is in `authorization`, where some clients put it.
    private Channel connect(String user) throws Exception {
        return cluster.channel(
                cluster.first(), "authorization", "leme:" + namespace + ":" + user + "-token");
    }

    private static PutRequest put(int number) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k" + number)).build();
    }
}

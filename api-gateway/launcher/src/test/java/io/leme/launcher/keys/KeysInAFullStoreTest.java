package io.leme.launcher.keys;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.leme.client.LemeClient;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.Operations;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.launcher.cli.TestStore;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.workqueue.WorkGate;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.Statuses;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class KeysInAFullStoreTest {
    @Test
    void namespacesThatRewriteTheirKeysLeaveRoomForObjects(@TempDir Path folder) throws Exception {
        var random = new Random(1);
        byte[] value = new byte[300_000];
        try (var store =
                        new TestStore(
                                folder.resolve("store"), "--quota-backend-bytes=" + (32 << 20));
                var gateway = new ConfiguredGateway(folder.resolve("gateway"), store.endpoint())) {
            for (int team = 0; team < 8; team++) {
                gateway.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"t" + team + "\"}}");
                HttpResponse<String> put;
                do {
                    random.nextBytes(value);
                    put =
                            gateway.send(
                                    "PUT",
                                    "/kv/t" + team + "/a",
                                    Base64.getEncoder().encodeToString(value));
                } while (put.statusCode() == 200);
                assertThat(put.statusCode()).as(put.body()).isEqualTo(429);
            }

            gateway.create(
                    "/api/v1/namespaces/default/configmaps", "{\"metadata\":{\"name\":\"c\"}}");
            // Rows count twice while they are flushed, which is much in so small a store.
            assertEventually(() ->
                    assertThat(gateway.send("PUT", "/kv/default/small", "x").statusCode())
                            .isEqualTo(200));
            assertThat(gateway.send("DELETE", "/kv/t0/a", "").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aPageThatTheStoreHasNoMemoryForIsReadInSmallerOnes() throws Exception {
        var keys =
                new KVGrpc.KVImplBase() {
                    @Override
                    public void range(RangeRequest range, StreamObserver<RangeResponse> answer) {
                        if (range.getLimit() > 10) {
                            answer.onError(
                                    Statuses.of(StoreError.NO_ROOM_FOR_ANSWER).asException());
                            return;
                        }
                        answer.onNext(RangeResponse.newBuilder().setMore(true).build());
                        answer.onCompleted();
                    }
                };
        Server store =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .addService(keys)
                        .build()
                        .start();
        try (var client =
                LemeClient.builder().endpoints("http://127.0.0.1:" + store.getPort()).build()) {
            var memory = new MemoryBudget(32 << 20, System::nanoTime);
            var calls = new KeyCalls(client, true, WorkGate.NONE, memory);

            assertThat(
                            calls.page(Operations.prefix(ByteString.EMPTY).setLimit(8000), 1 << 20)
                                    .getMore())
                    .isTrue();
        } finally {
            store.shutdownNow().awaitTermination();
        }
    }
}

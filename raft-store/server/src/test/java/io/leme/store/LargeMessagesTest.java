package io.leme.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.SnapshotResponse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends requests and responses that fill the flow-control window.
@Tag("server")
class LargeMessagesTest {
    private static final int WINDOW = 1 << 20;
    private static final int PREFIX = 5;

    @TempDir private Path directory;

    @Test
    void concurrentPutsOfOneConnectionArriveIntact() throws Exception {
        List<PutRequest> puts =
                IntStream.of(300_000, WINDOW / 2, 800_000, WINDOW - PREFIX, WINDOW)
                        .flatMap(size -> IntStream.rangeClosed(size - 1, size + 1))
                        .mapToObj(LargeMessagesTest::put)
                        .toList();
        try (var store = RunningStore.start(directory, "http");
                var client = new Client(store)) {
            var keys = KVGrpc.newFutureStub(client.channel);
            for (var response : puts.stream().map(keys::put).toList()) {
                assertThat(response.get(2, TimeUnit.MINUTES).hasHeader()).isTrue();
            }

            for (PutRequest put : puts) {
                var get = RangeRequest.newBuilder().setKey(put.getKey()).build();
                assertThat(client.keys().range(get).getKvs(0).getValue()).isEqualTo(put.getValue());
            }
        }
    }

    /// The limit of gRPC is 512 KiB above the flag, as in etcd.
    @Test
    void aLimitBelowTheWindowIsEnforced() throws Exception {
        int grpcLimit = 1000 + (512 << 10);
        try (var store = RunningStore.start(directory, "http", "--max-request-bytes=1000");
                var client = new Client(store)) {
            for (int size : List.of(20_000, 300_000, grpcLimit - PREFIX, grpcLimit)) {
                assertThatThrownBy(() -> client.keys().put(put(size)))
                        .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
            }
            for (int size : List.of(grpcLimit + 1, WINDOW - PREFIX, WINDOW + 1)) {
                assertThatThrownBy(() -> client.keys().put(put(size)))
                        .hasMessageStartingWith("RESOURCE_EXHAUSTED")
                        .hasMessageContainingAll(String.valueOf(size), String.valueOf(grpcLimit));
            }
            assertThat(client.keys().put(put(500)).hasHeader()).isTrue();
        }
    }

    @Test
    void unreadSnapshotsOfOneConnectionDoNotBlockAnother() throws Exception {
        try (var store = RunningStore.start(directory, "http");
                var frozen = new Client(store);
                var other = new Client(store)) {
            for (int i = 0; i < 6; i++) {
                var _ = other.keys().put(put(WINDOW + i));
            }
            assertThat(frozen.snapshot(10).next().getRemainingBytes()).isPositive();
            var _ = frozen.snapshot(10);
            var _ = frozen.snapshot(10);
            // This response shows that the member has received the calls before it.
            var _ = frozen.keys().put(put(500));

            assertThat(other.snapshot(2))
                    .toIterable()
                    .anyMatch(piece -> piece.getRemainingBytes() == 0);
        }
    }

    /// Returns a request of exactly `bytes`, whose key and value depend on that size.
    private static PutRequest put(int bytes) {
        byte[] value = new byte[bytes];
        new Random(bytes).nextBytes(value);
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k" + bytes));
        int excess = put.setValue(ByteString.copyFrom(value)).build().getSerializedSize() - bytes;
        return put.setValue(put.getValue().substring(excess)).build();
    }

    private record Client(ManagedChannel channel) implements AutoCloseable {
        Client(RunningStore store) {
            this(
                    NettyChannelBuilder.forAddress("127.0.0.1", store.clientPort)
                            .flowControlWindow(WINDOW)
                            .usePlaintext()
                            .build());
        }

        KVGrpc.KVBlockingStub keys() {
            return KVGrpc.newBlockingStub(channel).withDeadlineAfter(2, TimeUnit.MINUTES);
        }

        Iterator<SnapshotResponse> snapshot(int deadlineMinutes) {
            return MaintenanceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(deadlineMinutes, TimeUnit.MINUTES)
                    .snapshot(SnapshotRequest.getDefaultInstance());
        }

        @Override
        public void close() {
            channel.shutdownNow();
        }
    }
}

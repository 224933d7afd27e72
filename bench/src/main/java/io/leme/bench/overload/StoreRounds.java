package io.leme.bench.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.leme.bench.http.HttpProtocol;
import io.leme.bench.http.OutgoingRequest;
import io.leme.bench.load.Connections;
import io.leme.bench.load.GrpcLoad;
import io.leme.bench.load.Load;
import io.leme.bench.load.StoreFiller;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.TxnRequest;
import java.io.IOException;
import java.util.Base64;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Prepares the scenarios that go to the store's own port.
final class StoreRounds {
    private static final int KEYS_PER_TXN = 125;
    private static final int TXNS_IN_FLIGHT = 8;
    private static final int VALUE_BYTES = 256;
    private static final int PUT_BYTES = 1_000_000;
    private static final int MANY_CONNECTIONS = 10;

    private StoreRounds() {}

    static LoadRound jsonRange(ServerUnderLoad server, int keys)
            throws IOException, InterruptedException {
        try (Connections connections = Connections.open(server.store(), 1)) {
            var load =
                    GrpcLoad.of(
                            connections,
                            KVGrpc.getTxnMethod(),
                            number -> txn(number * KEYS_PER_TXN, keys));
            new StoreFiller(load, Math.ceilDiv(keys, KEYS_PER_TXN), TXNS_IN_FLIGHT).run();
        }
        var range =
                OutgoingRequest.post(
                        "/v3/kv/range",
                        "{\"key\":\"%s\",\"range_end\":\"%s\"}"
                                .formatted(base64("/range/"), base64("/range0")));
        return (_, outcomes) -> {
            try (var connections = ApiUser.connect(server.storeJson(), HttpProtocol.HTTP_1_1, 1)) {
                RequestBatch.start(connections, 1, _ -> range, outcomes).await();
            }
        };
    }

    /// gRPC has no HTTP/1.1, so those rounds differ by using many connections.
    static LoadRound largePuts(ServerUnderLoad server, int puts) {
        PutRequest put = put("/large", PUT_BYTES);
        return (protocol, outcomes) -> {
            int count = protocol == HttpProtocol.HTTP_2 ? 1 : MANY_CONNECTIONS;
            try (Connections connections = Connections.open(server.store(), count)) {
                var load = GrpcLoad.of(connections, KVGrpc.getPutMethod(), _ -> put);
                var open = new CountDownLatch(puts);
                for (int number = 0; number < puts; number++) {
                    load.start(
                            number % count,
                            number,
                            new CountedCall(outcomes, open, System.nanoTime()));
                }
                if (!open.await(RequestBatch.TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    throw new IOException(open.getCount() + " puts did not end");
                }
            }
        };
    }

    private static TxnRequest txn(long firstKey, int keys) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (long key = firstKey; key < Math.min(keys, firstKey + KEYS_PER_TXN); key++) {
            txn.addSuccessBuilder().setRequestPut(put("/range/" + key, VALUE_BYTES));
        }
        return txn.build();
    }

    private static PutRequest put(String key, int valueBytes) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build();
    }

    private static String base64(String key) {
        return Base64.getEncoder().encodeToString(key.getBytes(UTF_8));
    }

    private record CountedCall(Outcomes outcomes, CountDownLatch open, long startNanos)
            implements Load.Done {
        @Override
        public void succeeded() {
            end(Status.OK);
        }

        @Override
        public void failed(Throwable cause) {
            end(Status.fromThrowable(cause));
        }

        private void end(Status status) {
            outcomes.add(
                    status.getCode().name(), String.valueOf(status.getDescription()), startNanos);
            open.countDown();
        }
    }
}

package io.leme.store;

import static io.leme.store.StoreCalls.putRequest;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class CancelledPutsTest {
    /// The arrays of requests are reused, and a cancelled put may still wait for the log.
    @Test
    void everyPutThatIsAppliedHasItsOwnValue(@TempDir Path directory) throws Exception {
        try (var store = RunningStore.start(directory, "http")) {
            ManagedChannel channel = store.connect();
            for (int round = 0; round < 10; round++) {
                var puts =
                        IntStream.range(100 * round, 100 * round + 100)
                                .mapToObj(number ->
                                        KVGrpc.newFutureStub(channel)
                                                .put(put("k%04d".formatted(number))))
                                .toList();
                var _ = puts.getFirst().get();
                puts.forEach(put -> put.cancel(true));
            }

            var all =
                    RangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("k"))
                            .setRangeEnd(ByteString.copyFromUtf8("l"));
            assertThat(KVGrpc.newBlockingStub(channel).range(all.build()).getKvsList())
                    .hasSizeGreaterThanOrEqualTo(10)
                    .allMatch(
                            kv -> kv.getValue().equals(put(kv.getKey().toStringUtf8()).getValue()));
        }
    }

    private static PutRequest put(String key) {
        return putRequest(key, key.repeat(600));
    }
}

package io.leme.store;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.top.TopGrpc;
import io.leme.wire.top.TopRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class ScanFloodTest {
    private static final RangeRequest SCAN =
            range("k/", "k0").setMinModRevision(Long.MAX_VALUE).build();

    /// The flood is far more work than all other calls, which would end after it in the order of
    /// arrival.
    @Test
    void otherReadsOvertakeAFloodOfScansAndTopNamesItsClient(@TempDir Path directory)
            throws Exception {
        try (var store = RunningStore.start(directory, "http", "--unsafe-no-fsync")) {
            ManagedChannel heavy = store.connectWithUserAgent("heavy");
            ManagedChannel quiet = store.connectWithUserAgent("quiet");
            fill(heavy);
            assertThat(heldBack(quiet)).isEmpty();
            var flood =
                    Stream.generate(() -> KVGrpc.newFutureStub(heavy).range(SCAN))
                            .limit(3000)
                            .toList();

            assertThat(
                            KVGrpc.newBlockingStub(heavy)
                                    .range(range("k/0001", "k/0002").build())
                                    .getCount())
                    .isEqualTo(10);
            assertThat(KVGrpc.newBlockingStub(quiet).range(SCAN).getCount()).isEqualTo(40_000);
            assertThat(flood.get(2900)).isNotDone();
            assertEventually(() -> assertThat(heldBack(quiet)).contains("heavy"));
        }
    }

    @Test
    void aKeySpaceThatFloodsAConnectionIsOvertakenByItsOtherCalls(@TempDir Path directory)
            throws Exception {
        try (var store = RunningStore.start(directory, "http", "--unsafe-no-fsync")) {
            ManagedChannel gateway = store.inProcessChannel("gateway");
            fill(gateway);
            var heavy = KVGrpc.newFutureStub(StoreCalls.inSpace(gateway, "heavy/", 0, 0));

            var flood = Stream.generate(() -> heavy.range(SCAN)).limit(3000).toList();

            for (Channel quiet : List.of(gateway, StoreCalls.inSpace(gateway, "quiet/", 0, 0))) {
                assertThat(KVGrpc.newBlockingStub(quiet).range(SCAN).getCount()).isEqualTo(40_000);
            }
            assertThat(flood.get(2900)).isNotDone();
        }
    }

    private static void fill(Channel channel) {
        for (int first = 0; first < 40_000; first += 125) {
            var txn = TxnRequest.newBuilder();
            for (int key = first; key < first + 125; key++) {
                txn.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(ByteString.copyFromUtf8("k/%05d".formatted(key)));
            }
            var _ = KVGrpc.newBlockingStub(channel).txn(txn.build());
        }
    }

    private static RangeRequest.Builder range(String from, String until) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(from))
                .setRangeEnd(ByteString.copyFromUtf8(until));
    }

    private static List<String> heldBack(Channel channel) {
        return TopGrpc.newBlockingStub(channel)
                .top(TopRequest.getDefaultInstance())
                .getHeldBack()
                .getClientsList()
                .stream()
                .map(row -> row.getClient().getClient())
                .toList();
    }
}

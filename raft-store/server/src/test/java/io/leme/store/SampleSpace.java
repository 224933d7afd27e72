package io.leme.store;

import static io.leme.store.StoreCalls.inSpace;
import static io.leme.store.StoreCalls.putRequest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.space.Amounts;
import io.leme.wire.space.RecordedGrant;
import io.leme.wire.space.Space;
import io.leme.wire.space.SpacesGrpc;

/// A key space with a known content, for tests that move a state.
public final class SampleSpace {
    /// More than two entries count.
    private static final int KEYS = 2500;

    private static final String PREFIX = "a/";

    private SampleSpace() {}

    /// Leaves the count of the space incomplete, with a deletion in its counted part.
    public static void fill(Channel store) {
        for (int first = 1000; first < 1000 + KEYS; first += 100) {
            var txn = TxnRequest.newBuilder();
            for (int i = first; i < first + 100; i++) {
                txn.addSuccessBuilder().setRequestPut(putRequest("a/k/" + i, "v"));
            }
            var _ = KVGrpc.newBlockingStub(store).txn(txn.build());
        }
        Channel space = inSpace(store, PREFIX, KEYS, 1);
        var grant =
                RecordedGrant.newBuilder()
                        .setId(1)
                        .setTtl(3600)
                        .setKey(ByteString.copyFromUtf8("a/l/1"));
        var _ = SpacesGrpc.newBlockingStub(space).grant(grant.build());
        var first = DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a/k/1000"));
        var _ = KVGrpc.newBlockingStub(space).deleteRange(first.build());
    }

    /// Checks the usage that the store reports, and the count by which it refuses a write.
    public static void assertCounted(Channel store) {
        var prefix = Space.newBuilder().setPrefix(ByteString.copyFromUtf8(PREFIX)).build();
        int keys = KEYS - 1;
        assertThat(SpacesGrpc.newBlockingStub(store).usage(prefix).getUsed())
                .isEqualTo(
                        Amounts.newBuilder()
                                .setKeys(keys)
                                .setBytes(5L * keys)
                                .setLeases(1)
                                .build());
        var full = KVGrpc.newBlockingStub(inSpace(store, PREFIX, keys, 1));
        for (int entry = 0; entry < 2; entry++) {
            var _ = full.put(putRequest("a/k/2000", "w"));
        }
        assertThatThrownBy(() -> full.put(putRequest("a/k/new", "")))
                .hasMessageEndingWith("keys: requested 1, used %d, limited to %d", keys, keys);
    }
}

package io.leme.client.grpc.channel;

import static io.leme.client.kv.ByteSequence.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.leme.client.grpc.convert.HistoryConverter;
import io.leme.client.grpc.convert.KvRequestConverter;
import io.leme.client.grpc.convert.WatchConverter;
import io.leme.client.history.ChangesQuery;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.DeleteOptions;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.Operation;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.Txn;
import io.leme.client.watch.WatchFilter;
import io.leme.client.watch.WatchRequest;
import io.leme.wire.history.ChangesResponse;
import io.leme.wire.rpc.LeaseTimeToLiveResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class KeyNamespaceTest {
    private final KeyNamespace namespace = new KeyNamespace(utf8("n/"));

    @Test
    void everyKeyOfARequestGetsThePrefix() {
        assertThat(requests("").stream().map(namespace::withPrefix)).isEqualTo(requests("n/"));
    }

    private static List<Message> requests(String prefix) {
        ByteSequence key = utf8(prefix + "a");
        KeyRange keys = KeyRange.between(key, utf8(prefix + "b"));
        Txn inner =
                Txn.when(Compare.absent(key).over(keys))
                        .then(Operation.put(key, utf8("value")), Operation.get(key))
                        .otherwise(Operation.delete(keys, DeleteOptions.standard()));
        return List.of(
                KvRequestConverter.txn(Txn.of(Operation.nested(inner))),
                WatchConverter.create(1, WatchRequest.of(keys).withFilters(WatchFilter.NO_PUT), 2),
                WatchConverter.progress(),
                HistoryConverter.request(ChangesQuery.of(keys)));
    }

    @Test
    void anOpenRangeEndsWithTheNamespace() {
        assertThat(endOfAll(utf8("n/"))).containsExactly('n', '0');
        assertThat(endOfAll(ByteSequence.copyOf((byte) 1, (byte) 0xff))).containsExactly(2);
        assertThat(endOfAll(ByteSequence.copyOf((byte) 0xff))).containsExactly(0);
    }

    private static byte[] endOfAll(ByteSequence prefix) {
        RangeRequest all = KvRequestConverter.range(KeyRange.all(), RangeOptions.standard());
        return new KeyNamespace(prefix).withPrefix(all).getRangeEnd().toByteArray();
    }

    @Test
    void everyKeyOfAResponseLosesThePrefix() throws IOException {
        String event = "{kv {key: 'n/a' value: 'value'} prev_kv {key: 'n/a'}}";
        assertLosesPrefix(WatchResponse.class, "events " + event);
        assertLosesPrefix(ChangesResponse.class, "changes {event " + event + "}");
        assertLosesPrefix(
                TxnResponse.class,
                "responses {response_txn {responses {response_put {prev_kv {key: 'n/a'}}}}}");
    }

    private void assertLosesPrefix(Class<? extends Message> type, String text) throws IOException {
        Message response = TextFormat.parse(text, type);
        assertThat(namespace.withoutPrefix(response))
                .isEqualTo(TextFormat.parse(text.replace("n/", ""), type));
    }

    @Test
    void aLeaseShowsOnlyTheKeysOfTheNamespace() throws IOException {
        var response =
                TextFormat.parse(
                        "keys: ['n', 'n/', 'n/a', 'other']", LeaseTimeToLiveResponse.class);

        assertThat(namespace.withoutPrefix(response).getKeysList())
                .containsExactly(ByteString.copyFromUtf8("a"));
    }
}

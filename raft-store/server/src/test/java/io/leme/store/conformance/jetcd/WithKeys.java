package io.leme.store.conformance.jetcd;

import static io.leme.store.conformance.jetcd.Endpoints.bytes;
import static io.leme.store.conformance.jetcd.Endpoints.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.GetOption.SortOrder;
import io.etcd.jetcd.options.GetOption.SortTarget;
import io.etcd.jetcd.options.PutOption;
import io.leme.store.conformance.process.Cluster;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Keys: put, get, delete, transactions and compaction.
abstract class WithKeys {
    private final Client client;
    private final KV kv;

    WithKeys(Cluster cluster) {
        client = Client.builder().endpoints(Endpoints.of(cluster)).build();
        kv = client.getKVClient();
    }

    @AfterEach
    void close() {
        client.close();
    }

    @BeforeEach
    void empty() {
        ByteSequence zero = bytes("\0");
        join(kv.delete(zero, DeleteOption.builder().withRange(zero).build()));
    }

    @Test
    void putGivesThePreviousPairWhenAsked() {
        join(kv.put(bytes("a"), bytes("1")));
        var option = PutOption.builder().withPrevKV().build();
        var put = join(kv.put(bytes("a"), bytes("2"), option));

        assertThat(put.hasPrevKv()).isTrue();
        assertThat(text(put.getPrevKv().getValue())).isEqualTo("1");
        assertThat(put.getHeader().getRevision()).isEqualTo(put.getPrevKv().getModRevision() + 1);
    }

    @Test
    void getReadsOneKeyAPrefixARangeAndAnOldRevision() {
        long first = join(kv.put(bytes("a"), bytes("1"))).getHeader().getRevision();
        join(kv.put(bytes("a"), bytes("2")));
        join(kv.put(bytes("a/b"), bytes("3")));
        join(kv.put(bytes("b"), bytes("4")));

        assertThat(values(bytes("a"), GetOption.DEFAULT)).containsExactly("2");
        assertThat(values(bytes("a"), GetOption.builder().isPrefix(true).build()))
                .containsExactly("2", "3");
        assertThat(values(bytes("a"), GetOption.builder().withRange(bytes("b")).build()))
                .containsExactly("2", "3");
        assertThat(values(bytes("a"), GetOption.builder().withRevision(first).build()))
                .containsExactly("1");
        assertThat(values(bytes("a"), GetOption.builder().withSerializable(true).build()))
                .hasSize(1);
    }

    @Test
    void getSortsLimitsCountsAndLeavesValuesOut() {
        for (String key : List.of("k1", "k3", "k2")) {
            join(kv.put(bytes(key), bytes("v" + key)));
        }
        var all = GetOption.builder().isPrefix(true);
        var newestFirst =
                all.withSortField(SortTarget.MOD).withSortOrder(SortOrder.DESCEND).build();
        assertThat(values(bytes("k"), newestFirst)).containsExactly("vk2", "vk3", "vk1");

        var limited =
                join(kv.get(bytes("k"), GetOption.builder().isPrefix(true).withLimit(2).build()));
        assertThat(limited.isMore()).isTrue();
        assertThat(limited.getCount()).isEqualTo(3);
        assertThat(limited.getKvs()).hasSize(2);

        var counted =
                join(
                        kv.get(
                                bytes("k"),
                                GetOption.builder().isPrefix(true).withCountOnly(true).build()));
        assertThat(counted.getCount()).isEqualTo(3);
        assertThat(counted.getKvs()).isEmpty();

        var keys = GetOption.builder().isPrefix(true).withKeysOnly(true).build();
        assertThat(values(bytes("k"), keys)).containsExactly("", "", "");
    }

    @Test
    void deleteTellsHowManyAndWhat() {
        join(kv.put(bytes("d1"), bytes("1")));
        join(kv.put(bytes("d2"), bytes("2")));
        var option = DeleteOption.builder().isPrefix(true).withPrevKV(true).build();
        var deleted = join(kv.delete(bytes("d"), option));

        assertThat(deleted.getDeleted()).isEqualTo(2);
        assertThat(deleted.getPrevKvs().stream().map(pair -> text(pair.getValue())))
                .containsExactly("1", "2");
    }

    @Test
    void aTransactionTakesOneOfItsBranches() {
        join(kv.put(bytes("t"), bytes("1")));
        var equal = new Cmp(bytes("t"), Cmp.Op.EQUAL, CmpTarget.value(bytes("1")));
        var toTwo = Op.put(bytes("t"), bytes("2"), PutOption.DEFAULT);
        var read = Op.get(bytes("t"), GetOption.DEFAULT);

        var then = join(kv.txn().If(equal).Then(toTwo, read).Else(read).commit());
        assertThat(then.isSucceeded()).isTrue();
        assertThat(text(then.getGetResponses().getFirst().getKvs().getFirst().getValue()))
                .isEqualTo("2");
        var otherwise = join(kv.txn().If(equal).Then(toTwo).Else(read).commit());
        assertThat(otherwise.isSucceeded()).isFalse();
        assertThat(otherwise.getGetResponses()).hasSize(1);
    }

    @Test
    void compactionForgetsTheRevisionsBefore() {
        long first = join(kv.put(bytes("c"), bytes("1"))).getHeader().getRevision();
        long second = join(kv.put(bytes("c"), bytes("2"))).getHeader().getRevision();
        join(kv.compact(second));

        assertThatThrownBy(() ->
                        join(kv.get(bytes("c"), GetOption.builder().withRevision(first).build())))
                .hasMessageContaining("required revision has been compacted");
    }

    private List<String> values(ByteSequence key, GetOption option) {
        return join(kv.get(key, option)).getKvs().stream()
                .map(KeyValue::getValue)
                .map(WithKeys::text)
                .toList();
    }

    private static String text(ByteSequence bytes) {
        return bytes.toString();
    }
}

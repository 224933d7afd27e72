package io.leme.launcher.reset;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.DeleteOptions;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Kv;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.RangeOptions;
import io.leme.gateway.storage.etcd.KeyJournal;
import io.leme.gateway.storage.etcd.KeyRestorer;
import io.leme.launcher.cli.TestStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class KeyRestorerTest {
    @TempDir static Path folder;
    @AutoClose private static TestStore store;

    private final Kv kv = store.client().kv();
    private final String prefix = "/" + UUID.randomUUID();
    private final KeyRestorer keys =
            new KeyRestorer(
                    store.client(),
                    prefix,
                    "/kv" + prefix + "/",
                    Duration.ofHours(1),
                    System::nanoTime);
    private final AtomicLong bytes = new AtomicLong();

    @BeforeAll
    static void start() throws Exception {
        store = new TestStore(folder);
    }

    @Test
    void restoresMoreThanATransactionHoldsAfterCompactions() throws Exception {
        for (int i = 0; i < 140; i++) {
            put("/a/" + i, "x".repeat(i < 3 ? 600_000 : 1));
        }
        Map<ByteSequence, ByteSequence> saved = all();
        try (KeyJournal journal = save(Long.MAX_VALUE)) {
            for (int round = 0; round < 2; round++) {
                kv.delete(KeyRange.prefix(key("/a/")), DeleteOptions.standard());
                put("/a/7", "another");
                put("/b", "new");
                eventually(() -> journal.size() == 141);
                kv.compact(keys.revision(), true);

                assertThat(keys.restore(journal, (_, _) -> true).keys()).isEqualTo(141);

                assertThat(all().equals(saved)).isTrue();
                eventually(() -> bytes.get() == 0);
            }
        }
    }

    @Test
    void aKeyOfAnotherProgramStays() throws Exception {
        var foreign = ByteSequence.utf8("/kv" + prefix + "/services/web");
        try (KeyJournal journal = save(Long.MAX_VALUE)) {
            kv.put(foreign, foreign);

            keys.restore(journal, (_, _) -> false);

            assertThat(kv.get(foreign).kvs()).hasSize(1);
        }
    }

    @Test
    void aKeyWhoseLeaseHasEndedGetsANewOne() throws Exception {
        long lease = store.client().leases().grant(60).id();
        kv.put(key("/events/a"), utf8("a"), PutOptions.standard().withLease(lease));
        try (KeyJournal journal = save(Long.MAX_VALUE)) {
            store.client().leases().revoke(lease);

            keys.restore(journal, (_, _) -> true);

            assertThat(kv.get(key("/events/a")).first().orElseThrow().lease()).isNotIn(0L, lease);
        }
    }

    @Test
    void heartbeatsDoNotGoBack() throws Exception {
        put("/leases/kube-node-lease/a", "old");
        try (KeyJournal journal = save(Long.MAX_VALUE)) {
            put("/leases/kube-node-lease/a", "new");
            put("/leases/kube-node-lease/b", "new");

            keys.restore(journal, (_, _) -> true);

            assertThat(all()).isEqualTo(Map.of(key("/leases/kube-node-lease/a"), utf8("new")));
        }
    }

    @Test
    void aJournalWithoutMemoryRestoresNothing() {
        put("/a", "x".repeat(2000));
        try (KeyJournal journal = save(1000)) {
            put("/b", "new");
            put("/a", "changed");

            assertThatThrownBy(() -> keys.restore(journal, (_, _) -> true))
                    .hasMessageContaining("more memory");

            assertThat(all()).containsOnlyKeys(key("/a"), key("/b"));
            assertThat(bytes).hasValue(0);
        }
    }

    private KeyJournal save(long maxBytes) {
        return keys.save(keys.revision(), growth -> bytes.addAndGet(growth) <= maxBytes);
    }

    private void put(String name, String value) {
        kv.put(key(name), utf8(value));
    }

    private ByteSequence key(String name) {
        return utf8(prefix + name);
    }

    private Map<ByteSequence, ByteSequence> all() {
        return kv.range(KeyRange.prefix(key("/")), RangeOptions.standard()).kvs().stream()
                .collect(Collectors.toMap(KeyValue::key, KeyValue::value));
    }
}

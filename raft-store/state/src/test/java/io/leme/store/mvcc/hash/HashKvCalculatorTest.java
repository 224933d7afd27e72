package io.leme.store.mvcc.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.mvcc.compaction.CompactionSweepTest;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Backend;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// That the hash is etcd's, the comparisons with an etcd show.
class HashKvCalculatorTest {
    private static final int KEYS = 40;

    @TempDir private Path root;

    @Test
    void itDoesNotDependOnHowManyVersionsArePutInOrderAtATime() {
        Random random = new Random(5);
        try (Backend backend = BackendKind.HEAP.factory().open(root)) {
            for (int i = 0; i < 300; i++) {
                Bytes key = Bytes.utf8("key" + random.nextInt(KEYS));
                Put put = new Put(key, Bytes.utf8("value" + i), 0, false, false, false);
                DeleteRange delete = new DeleteRange(KeyInterval.single(key), false);
                boolean deletes = random.nextInt(4) == 0;
                CompactionSweepTest.change(
                        backend,
                        keys ->
                                assertThat(deletes ? keys.delete(delete) : keys.put(put))
                                        .isNotNull());
            }
            CompactionSweepTest.change(backend, keys -> keys.compact(new Compact(150)));
            StatePosition position = CompactionSweepTest.position(backend);

            for (long revision : new long[] {150, 170, position.revision()}) {
                int whole = new HashKvCalculator(backend, position).upTo(revision);
                for (int sortBytes : new int[] {1, 250, 750, KEYS * 100}) {
                    assertThat(new HashKvCalculator(backend, position, sortBytes).upTo(revision))
                            .isEqualTo(whole);
                }
            }
        }
    }
}

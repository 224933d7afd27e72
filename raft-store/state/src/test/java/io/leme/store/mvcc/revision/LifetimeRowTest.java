package io.leme.store.mvcc.revision;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.base.Bytes;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Table;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LifetimeRowTest {
    @TempDir private Path root;

    @Test
    void theLayoutIsFrozen() {
        Map<Bytes, Bytes> rows = written(300, 5_000);

        assertThat(rows.keySet())
                .map(key -> HexFormat.of().formatHex(key.unsafeArray()))
                .containsExactly(
                        "656e6465642f" + "02" + "0000000000000000" + "6b0000" + "0000000000001388");
        assertThat(rows.values()).map(Bytes::toString).containsExactly("0xac02");
    }

    @ParameterizedTest
    @CsvSource({
        "2, 3",
        "1023, 2047",
        "1023, 2048",
        "4095, 8191",
        "2, 8640000",
        "2, 9223372036854775806"
    })
    void aLifetimeIsInTheBucketsOfItsFirstAndLastRevision(long created, long deleted) {
        var bucket = LifetimeRow.Bucket.ofRow(written(created, deleted).keySet().iterator().next());

        assertThat(LifetimeRow.bucketsAt(created, deleted)).contains(bucket);
        assertThat(LifetimeRow.bucketsAt(deleted - 1, deleted + 1)).contains(bucket);
    }

    private Map<Bytes, Bytes> written(long created, long deleted) {
        try (Backend backend = BackendKind.HEAP.factory().open(root)) {
            Batch batch = backend.newBatch();
            LifetimeRow.append(new IndexedBatch(backend, batch), Bytes.utf8("k"), created, deleted);
            backend.write(batch);
            try (Cursor rows = backend.cursor(Table.META, LifetimeRow.FIRST, LifetimeRow.AFTER)) {
                assertThat(rows.next()).isTrue();
                return Map.of(rows.key(), Bytes.from(rows.value()));
            }
        }
    }
}

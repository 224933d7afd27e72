package io.leme.store.mvcc.compaction;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.command.Compact;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.Table;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.store.storage.space.FreeSpace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CompactionSweeperTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir private Path root;

    @Test
    void aCompactionIsSweptInTheBackgroundAndWhoWaitsIsTold() {
        var opened = new AtomicReference<Backend>();
        try (var state =
                new StateUnderTest(
                        root,
                        directory -> {
                            opened.set(HeapBackend.open(directory));
                            return opened.get();
                        })) {
            for (int i = 0; i < 2_500; i++) {
                state.apply(StateUnderTest.put("a", "value " + i));
            }
            state.applier().flush();
            assertThat(rows(opened.get(), Table.PAST)).isEqualTo(2_499);

            state.apply(new Compact(2_501));

            assertThat(state.applier().compactionCompleted()).succeedsWithin(PATIENCE);
            assertThat(rows(opened.get(), Table.PAST)).isZero();
            assertThat(rows(opened.get(), Table.REVISIONS)).isEqualTo(1);
        }
    }

    @Test
    void compactedLargeValuesLeaveTheDiskWithoutFurtherWrites() {
        assumeThat(FreeSpace.of(root).freeBytes()).as("free disk space").isGreaterThan(5L << 30);
        try (var state = new StateUnderTest(root, RocksBackend::open)) {
            state.apply(new RaiseFormat(StateFormat.SEPARATE_VALUES, List.of()));
            var random = new Random(1);
            byte[] value = new byte[300_000];
            for (int i = 0; i < 100; i++) {
                random.nextBytes(value);
                state.apply(StateUnderTest.put("a", Base64.getEncoder().encodeToString(value)));
            }
            state.applier().flush();
            assertThat(state.applier().diskBytes()).isGreaterThan(30_000_000);

            state.apply(new Compact(101));

            assertThat(state.applier().compactionCompleted()).succeedsWithin(PATIENCE);
            eventually(() -> state.applier().diskBytes() < 3_000_000);
        }
    }

    @Test
    void aSweepThatFailsIsNotSilent() {
        Backend backend = HeapBackend.open(root);
        backend.close();
        try (var sweeper = new CompactionSweeper(backend, new CompactionStats(), () -> {})) {
            eventually(() -> {
                try {
                    sweeper.requireHealthy();
                    return false;
                } catch (IllegalStateException failed) {
                    return true;
                }
            });
            assertThatThrownBy(sweeper::requireHealthy)
                    .hasMessageContaining("sweep")
                    .hasRootCauseMessage("heap backend is closed");
            assertThat(sweeper.completed())
                    .failsWithin(PATIENCE)
                    .withThrowableThat()
                    .withMessageContaining("server stopped");
        }
    }

    private static int rows(Backend backend, Table table) {
        int rows = 0;
        try (Cursor cursor = backend.cursor(table, Bytes.EMPTY, null)) {
            while (cursor.next()) {
                rows++;
            }
        }
        return rows;
    }
}

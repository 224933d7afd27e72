package io.leme.store.storage.rocksdb;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.storage.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Env;
import org.rocksdb.FlushJobInfo;
import org.rocksdb.OptionsUtil;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

final class ColumnFamiliesTest {
    private final List<ColumnFamilyHandle> handles = new ArrayList<>();

    @TempDir private Path directory;

    @Test
    void noFamilyIsCreatedWhileACheckpointFlushes(@TempDir Path copies) throws Exception {
        List<Table> tables = List.of(Table.META);
        var creation = new CompletableFuture<Thread>();
        var duringFlush = new CompletableFuture<Thread.State>();
        try (var options = new RocksOptions(RocksSettings.DEFAULT, false);
                var listener =
                        onFlush(() -> duringFlush.complete(runUntilBlocked(creation.join())));
                var database = open(options, tables, listener);
                var families = new ColumnFamilies(database, options, tables, handles)) {
            var created = new FutureTask<>(() -> families.create(Table.VALUES));
            creation.complete(new Thread(created));
            database.put(families.of(Table.META), options.write(), new byte[1], new byte[1]);

            families.checkpoint(copies.resolve("copy"));

            assertThat(duringFlush).isCompletedWithValue(Thread.State.BLOCKED);
            assertThat(created.get()).isNotNull();
        }
    }

    /// Members of earlier releases have to read the table files of a checkpoint.
    @Test
    void everyFamilyWritesTheReleasedTableFormat() throws Exception {
        List<Table> tables = List.of(Table.values());
        try (var options = new RocksOptions(RocksSettings.DEFAULT, false);
                var database = open(options, tables);
                var families = new ColumnFamilies(database, options, tables, handles)) {
            String file =
                    OptionsUtil.getLatestOptionsFileName(directory.toString(), Env.getDefault());

            assertThat(Files.readAllLines(directory.resolve(file)))
                    .map(String::strip)
                    .filteredOn(line -> line.startsWith("format_version="))
                    .hasSameSizeAs(families.all())
                    .containsOnly("format_version=7");
        }
    }

    private RocksDB open(
            RocksOptions options, List<Table> tables, AbstractEventListener... listeners)
            throws RocksDBException {
        return RocksDB.open(
                options.database().setListeners(List.of(listeners)),
                directory.toString(),
                ColumnFamilies.descriptors(tables, options),
                handles);
    }

    private static AbstractEventListener onFlush(Runnable action) {
        return new AbstractEventListener(
                AbstractEventListener.EnabledEventCallback.ON_FLUSH_BEGIN) {
            @Override
            public void onFlushBegin(RocksDB database, FlushJobInfo flush) {
                action.run();
            }
        };
    }

    private static Thread.State runUntilBlocked(Thread thread) {
        thread.start();
        eventually(
                "it waits or has ended",
                () -> thread.getState() == Thread.State.BLOCKED || !thread.isAlive());
        return thread.getState();
    }
}

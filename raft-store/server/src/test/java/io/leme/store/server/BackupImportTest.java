package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.AlarmTable;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.config.StoreSettings;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.files.StateDirectory;
import io.leme.store.storage.files.TarWriter;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupImportTest {
    @TempDir Path folder;

    @Test
    void theAlarmsOfABackupAreLeftOut() throws Exception {
        Path data = folder.resolve("data");
        var start =
                (StoreSettings.Request.Start)
                        StoreSettings.parse(List.of("--data-dir=" + data), Map.of());

        BackupImport.run(
                start.settings(), snapshotWith(new MemberAlarm(1, MemberAlarm.Kind.CORRUPT)));

        try (Backend state =
                RocksBackend.open(new StateDirectory(data.resolve("state")).current())) {
            assertThat(AlarmTable.all(new IndexedBatch(state, state.newBatch()))).isEmpty();
        }
    }

    private Path snapshotWith(MemberAlarm alarm) throws Exception {
        Path source = Files.createDirectory(folder.resolve("source"));
        try (Backend state = RocksBackend.open(source)) {
            StateFormat.checkAndWrite(state);
            Batch batch = state.newBatch();
            var rows = new IndexedBatch(state, batch);
            AlarmTable.put(rows, new SwitchAlarm(alarm, true));
            rows.seal();
            state.write(batch);
            state.flush();
        }
        var archive = new ByteArrayOutputStream();
        new TarWriter(source).writeTo(archive);
        archive.write(MessageDigest.getInstance("SHA-256").digest(archive.toByteArray()));
        return Files.write(folder.resolve("backup.db"), archive.toByteArray());
    }
}

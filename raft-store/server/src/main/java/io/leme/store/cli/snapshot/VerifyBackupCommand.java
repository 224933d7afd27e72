package io.leme.store.cli.snapshot;

import io.leme.store.archive.restore.ArchiveReader;
import io.leme.store.archive.restore.ArchiveVerifier;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.SnapshotStatus;
import io.leme.store.offline.WorkDirectory;
import io.leme.store.server.BackupImport;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// `leme snapshot verify`.
record VerifyBackupCommand(BackupOptions backup) {
    int run() throws IOException {
        Optional<SnapshotFile> snapshot = backup.snapshot();
        try (WorkDirectory work = backup.workDirectory()) {
            return snapshot.isPresent()
                    ? verify(snapshot.get(), work.path())
                    : verifyArchive(work.path());
        }
    }

    private static int verify(SnapshotFile file, Path work) throws IOException {
        var status =
                SnapshotStatus.of(file, BackupImport.content(file, true), RocksBackend::open, work);
        System.out.println(
                "%s is whole: revision %d, %d keys"
                        .formatted(file.path(), status.revision(), status.totalKeys()));
        return 0;
    }

    private int verifyArchive(Path work) throws IOException {
        int problems = 0;
        int notes = 0;
        try (ArchiveReader archive = backup.openArchive()) {
            for (var report :
                    new ArchiveVerifier(archive, RocksBackend::open, BackupImport.log())
                            .verify(work)) {
                System.out.println("timeline " + report.timeline());
                System.out.println(
                        "  bases: %d, of which %d equal a replay; segments: %d"
                                .formatted(
                                        report.bases(), report.comparedBases(), report.segments()));
                report.restorable().forEach(span -> System.out.println("  restorable " + span));
                report.notes().forEach(note -> System.out.println("  note: " + note));
                notes += report.notes().size();
                report.problems().forEach(problem -> System.out.println("  problem: " + problem));
                problems += report.problems().size();
            }
        }
        String sound =
                notes == 0
                        ? "the archive is whole"
                        : "no piece that was read is bad; notes: " + notes;
        System.out.println(
                problems == 0 ? sound : "the archive is not whole; problems: " + problems);
        return problems == 0 ? 0 : 1;
    }
}

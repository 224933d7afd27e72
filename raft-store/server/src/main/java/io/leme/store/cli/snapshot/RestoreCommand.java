package io.leme.store.cli.snapshot;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.EtcdctlFlags;
import io.leme.common.time.HumanTime;
import io.leme.store.apply.StateRestore;
import io.leme.store.archive.restore.ArchiveReader;
import io.leme.store.archive.restore.PointInTimeRestore;
import io.leme.store.archive.restore.RestorePoint;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.WorkDirectory;
import io.leme.store.server.BackupImport;
import io.leme.store.server.UpRestore;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/// `leme snapshot restore`.
final class RestoreCommand {
    private final CommandLine line;
    private final BackupOptions backup;
    private final StateRestore revisions;

    RestoreCommand(CommandLine line) {
        this.line = line;
        backup = new BackupOptions(line);
        StateRestore usual = StateRestore.afterLoss(line.optionalCount("--bump-revision"));
        revisions =
                line.isGiven("--mark-compacted") && usual.revisionBump() > 0
                        ? new StateRestore(usual.revisionBump(), line.isOn("--mark-compacted"))
                        : usual;
    }

    int run() throws IOException {
        checkOptions();
        Optional<SnapshotFile> snapshot = backup.snapshot();
        if (snapshot.isPresent()) {
            return restore(BackupImport.content(snapshot.get(), !line.isOn("--skip-hash-check")));
        }
        RestorePoint point = point();
        try (ArchiveReader archive = backup.openArchive()) {
            return restore(
                    new PointInTimeRestore(archive, point, RocksBackend::open, BackupImport.log()));
        }
    }

    private void checkOptions() {
        if (line.isGiven("--mark-compacted")
                && line.isOn("--mark-compacted")
                        != (revisions.markCompacted() || revisions.bumpsThroughLog())) {
            line.problem("--mark-compacted needs a --bump-revision above 0");
        }
        // Which keys and which time are restored must not be ambiguous.
        for (String flag : line.given()) {
            if (line.all(flag).size() > 1 && !flag.equals("--endpoints")) {
                line.problem(line.nameOf(flag) + " may be given only once");
            }
        }
        line.need("--archive-url", "--at", "--at-revision");
        line.exclude("--archive-url", "--skip-hash-check");
        line.exclude("--at", "--at-revision");
        line.need("--up-data-dir", "--rehearsal");
        // Unlike etcdctl, this has no default endpoint, because it overwrites keys.
        if (line.isGiven("--prefix")
                && !EtcdctlFlags.ofStoreCommand(line, System.getenv()).namesEndpoints()) {
            line.problem("--prefix needs --endpoints or ETCDCTL_ENDPOINTS");
        }
        line.need("--prefix", "--endpoints", "--delete-newer", "--regrant-leases", "--yes");
        line.need("--prefix", "--cacert", "--cert", "--key", "--user", "--password", "--temp-dir");
        line.exclude("--prefix", "--up-data-dir", "--bump-revision", "--mark-compacted");
        DataDirectoryOptions.OF_MEMBER.forEach(flag -> line.exclude("--prefix", flag));
        line.exclude("--prefix", "--max-storage-format");
    }

    private RestorePoint point() {
        if (line.isGiven("--at-revision")) {
            return new RestorePoint.AtRevision(line.longNumber("--at-revision"));
        }
        try {
            return !line.isGiven("--at")
                    ? new RestorePoint.End()
                    : new RestorePoint.AtTime(
                            HumanTime.parse(
                                            line.text("--at"),
                                            Instant.now(),
                                            ZoneId.systemDefault())
                                    .toEpochMilli());
        } catch (IllegalArgumentException malformed) {
            throw new InvalidSettingsException("--at: " + malformed.getMessage());
        }
    }

    private int restore(DataDirectoryBuilder.Source source) throws IOException {
        if (line.isGiven("--prefix")) {
            try (WorkDirectory work = backup.workDirectory()) {
                return new PrefixOptions(line).restore(source, work.path()) ? 0 : 1;
            }
        }
        // This also checks the flags, and creates a directory for `leme up`.
        DataDirectoryBuilder builder = DataDirectoryOptions.builder(line);
        var hash =
                line.isGiven("--up-data-dir")
                        ? new UpRestore(
                                        Path.of(line.text("--up-data-dir")),
                                        line.text("--max-storage-format"),
                                        line.isOn("--rehearsal"))
                                .run(source, revisions, _ -> {})
                        : builder.build(source, revisions);
        if (revisions.bumpsThroughLog()) {
            System.err.println(
                    "The first start bumps the revision and drops the history, so that no revision"
                            + " is used twice. --bump-revision=0 keeps both.");
        }
        System.out.println("restored revision " + (hash.revision() - revisions.revisionBump()));
        return 0;
    }
}

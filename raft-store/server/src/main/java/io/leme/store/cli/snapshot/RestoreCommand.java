package io.leme.store.cli.snapshot;

import io.leme.common.time.HumanTime;
import io.leme.store.apply.StateRestore;
import io.leme.store.archive.restore.ArchiveReader;
import io.leme.store.archive.restore.PointInTimeRestore;
import io.leme.store.archive.restore.RestorePoint;
import io.leme.store.cli.DataDirectoryOptions;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.WorkDirectory;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `leme snapshot restore`.
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Makes the data directory of a member of a new cluster.",
            "With --prefix, writes keys into a store that runs."
        })
public final class RestoreCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();
    @Mixin private BackupOptions backup = new BackupOptions();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "The moment in the archive; its end by default. " + HumanTime.EXAMPLES)
    private @Nullable String time;

    @Option(names = "--at-revision", paramLabel = "N", description = "The moment, as a revision.")
    private @Nullable Long revision;

    @Mixin private DataDirectoryOptions founder = new DataDirectoryOptions();

    @Option(
            names = "--bump-revision",
            description = "Added to the revision, so that none is seen twice.")
    private long bump;

    @Option(names = "--mark-compacted", description = "Let watchers of the old cluster notice.")
    private boolean markCompacted;

    @Option(
            names = "--skip-hash-check",
            description = "Take a database without a checksum, as member/snap/db.")
    private boolean skipHashCheck;

    @Mixin private PrefixOptions prefix = new PrefixOptions();

    @Override
    public Integer call() throws IOException {
        checkOptions();
        Optional<SnapshotFile> snapshot = backup.snapshot();
        if (snapshot.isPresent()) {
            return restore(SnapshotContent.of(snapshot.get(), skipHashCheck));
        }
        RestorePoint point = point();
        try (ArchiveReader archive = backup.openArchive()) {
            return restore(
                    new PointInTimeRestore(
                            archive, point, RocksBackend::open, BackupOptions.log()));
        }
    }

    private void checkOptions() {
        if (bump < 0 || (markCompacted && bump == 0)) {
            throw new InvalidSettingsException("--mark-compacted needs a --bump-revision above 0");
        }
        var rules = new OptionRules(spec);
        rules.need("--archive", "--at", "--at-revision", "--archive-key-file", "--timeline");
        rules.exclude("--archive", "--skip-hash-check");
        rules.exclude("--at", "--at-revision");
        prefix.check();
        rules.need("--prefix", "--endpoint", "--delete-newer", "--regrant-leases", "--yes");
        rules.need("--prefix", "--cacert", "--cert", "--key", "--user", "--password", "--temp-dir");
        rules.exclude("--prefix", "--up-data-dir", "--bump-revision", "--mark-compacted");
        rules.exclude(
                "--prefix",
                "--max-storage-format",
                "--name",
                "--data-dir",
                "--initial-cluster",
                "--initial-cluster-token",
                "--initial-advertise-peer-urls");
    }

    private RestorePoint point() {
        if (revision != null) {
            return new RestorePoint.AtRevision(revision);
        }
        try {
            return time == null
                    ? new RestorePoint.End()
                    : new RestorePoint.AtTime(
                            HumanTime.parse(time, Instant.now(), ZoneId.systemDefault())
                                    .toEpochMilli());
        } catch (IllegalArgumentException malformed) {
            throw new InvalidSettingsException("--at: " + malformed.getMessage());
        }
    }

    private int restore(DataDirectoryBuilder.Source source) throws IOException {
        if (prefix.isGiven()) {
            try (WorkDirectory work = backup.workDirectory()) {
                return prefix.restore(source, work.path()) ? 0 : 1;
            }
        }
        var hash = founder.directory().build(source, new StateRestore(bump, markCompacted));
        System.out.println("restored revision " + hash.revision());
        return 0;
    }
}

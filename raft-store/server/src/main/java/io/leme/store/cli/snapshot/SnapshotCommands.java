package io.leme.store.cli.snapshot;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.CommandSpec;
import io.leme.common.cli.Printable;
import io.leme.common.cli.UsageException;
import io.leme.common.file.DurableFiles;
import io.leme.store.apply.StateRestore;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.follow.PromoteCommand;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.SnapshotStatus;
import io.leme.store.offline.etcd.EtcdSnapshot;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.UnknownFormatException;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/// Runs the subcommands of `leme snapshot` and `leme import`, and `leme promote`.
public final class SnapshotCommands {
    private SnapshotCommands() {}

    /// @return 2 for invalid flags, and 1 after a failure
    public static int run(CommandSpec command, List<String> arguments) {
        return CommandLine.run(command, arguments, SnapshotCommands::execute);
    }

    private static int execute(CommandLine line) {
        try {
            return switch (line.command().name()) {
                case "snapshot save" -> save(line);
                case "snapshot status" -> status(line);
                case "snapshot restore" -> new RestoreCommand(line).run();
                case "snapshot verify" -> new VerifyBackupCommand(new BackupOptions(line)).run();
                case "snapshot log" -> new LogCommand(line, isJson(line)).run();
                case "import etcd-snapshot" -> importEtcd(line);
                case "promote" -> promote(line);
                default -> throw new IllegalStateException(line.command().name());
            };
        } catch (InvalidSettingsException invalid) {
            throw new UsageException(invalid.problems());
        } catch (IOException
                | UnknownFormatException
                | StorageException
                | UncheckedIOException failure) {
            System.err.println(Printable.message(line.name("leme") + ": " + describe(failure)));
            return 1;
        }
    }

    private static int save(CommandLine line) throws IOException {
        Path file = Path.of(line.operands().getFirst());
        Path draft = file.resolveSibling(file.getFileName() + ".part");
        try {
            SnapshotDownload.ofFirstAvailable(new ClientOptions(line, System.getenv()).members())
                    .to(draft);
            new SnapshotFile(draft).verifyFiles(RocksBackend::verifyFile);
            DurableFiles.move(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
        System.out.println("Snapshot saved at " + file);
        return 0;
    }

    private static int status(CommandLine line) throws IOException {
        boolean json = isJson(line);
        var file = new SnapshotFile(Path.of(line.operands().getFirst()));
        var status =
                SnapshotStatus.of(file, BackupOptions.content(file, false), RocksBackend::open);
        System.out.println(status.text(json));
        return 0;
    }

    private static int importEtcd(CommandLine line) throws IOException {
        var file = new SnapshotFile(Path.of(line.operands().getFirst()));
        var source = new EtcdSnapshot(file, !line.isOn("--skip-hash-check"), RocksBackend::open);
        var hash =
                DataDirectoryOptions.builder(line)
                        .build(source.withoutAlarms(), StateRestore.DEFAULT);
        System.out.println("imported revision " + hash.revision());
        return 0;
    }

    private static int promote(CommandLine line) throws IOException {
        line.exclude("--abort", "--force", "--dry-run");
        line.need("--force", "--bump-revision");
        line.need("--force", "--allow-two-writers");
        line.exclude("--accept-source", "--abort", "--force");
        long bump = line.longNumber("--bump-revision");
        if (bump < 2) {
            line.problem("--bump-revision", "is less than 2");
        }
        var client = new ClientOptions(line.check(), System.getenv());
        PrintStream out = System.out;
        try (var command = new PromoteCommand(client.members(), out)) {
            if (line.isOn("--abort")) {
                command.abort();
                return 0;
            }
            boolean dryRun = line.isOn("--dry-run");
            if (line.isOn("--accept-source")) {
                boolean accepted =
                        command.acceptSource(() ->
                                !dryRun
                                        && client.isConfirmed(
                                                "Drop the copy",
                                                "nothing was changed",
                                                "drops the copy"));
                return accepted || dryRun ? 0 : 1;
            }
            boolean promoted =
                    command.promote(
                            line.isOn("--force") ? bump : 0,
                            line.isOn("--allow-two-writers"),
                            () ->
                                    !dryRun
                                            && client.isConfirmed(
                                                    "Promote this cluster",
                                                    "nothing was changed",
                                                    "promotes"));
            return promoted || dryRun ? 0 : 1;
        }
    }

    /// `simple` is etcdctl's name for `text`.
    private static boolean isJson(CommandLine line) {
        if (!line.text("--output").matches("(?i)text|simple|json")) {
            line.problem("--output", "is neither text nor json");
        }
        return line.text("--output").equalsIgnoreCase("json");
    }

    /// Plain words for a failure with files.
    public static String describe(Exception failure) {
        return switch (failure) {
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case AccessDeniedException denied -> "no permission for " + denied.getFile();
            case StorageException _, UncheckedIOException _
                    when failure.getCause() instanceof Exception cause ->
                    failure.getMessage() + ": " + describe(cause);
            default -> String.valueOf(failure.getMessage());
        };
    }
}

package io.leme.store;

import io.leme.common.time.LocalZone;
import io.leme.store.cli.LogCommand;
import io.leme.store.cli.OfflineCommandRunner;
import io.leme.store.cli.snapshot.ClientOptions;
import io.leme.store.cli.snapshot.RestoreCommand;
import io.leme.store.cli.snapshot.SnapshotContent;
import io.leme.store.cli.snapshot.VerifyBackupCommand;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.SnapshotStatus;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.store.storage.files.DurableFiles;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `leme snapshot`: saves the state of a running store, describes a snapshot, verifies and restores
/// a snapshot or an archive, and prints the log of a member.
@Command(
        name = "leme snapshot",
        mixinStandardHelpOptions = true,
        subcommands = {RestoreCommand.class, VerifyBackupCommand.class, LogCommand.class},
        description = "Saves, verifies and restores snapshots and archives, and prints a log.")
public final class SnapshotMain implements Runnable {
    @Spec private CommandSpec spec = CommandSpec.create();

    private SnapshotMain() {}

    /// Exits with 2 on invalid options and with 1 on failure.
    public static void main(String[] arguments) {
        LocalZone.install();
        System.exit(OfflineCommandRunner.run(new SnapshotMain(), arguments));
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "Name what to do: save, status, restore, verify, log.");
    }

    @Command(
            name = "save",
            mixinStandardHelpOptions = true,
            description = "Saves the state of a member that runs to a file.")
    void save(
            @Parameters(paramLabel = "FILE", description = "Where to; replaced when it is there.")
                    Path file,
            @Mixin ClientOptions options)
            throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".part");
        try {
            SnapshotDownload.ofFirstAvailable(options.members()).to(draft);
            new SnapshotFile(draft).verify();
            DurableFiles.move(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
        System.out.println("Snapshot saved at " + file);
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            description = "Prints hash, revision, number of keys and size; reads all of the file.")
    void status(
            @Parameters(paramLabel = "FILE", description = "A snapshot.") Path file,
            @Option(
                            names = {"-w", "--write-out"},
                            defaultValue = "simple",
                            description = "simple or json.")
                    OfflineCommandRunner.Form form)
            throws IOException {
        var snapshot = new SnapshotFile(file);
        SnapshotStatus status =
                SnapshotStatus.of(
                        snapshot, SnapshotContent.of(snapshot, false), RocksBackend::open);
        System.out.println(status.text(form == OfflineCommandRunner.Form.JSON));
    }
}

package io.leme.store.cli.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.CommandSpec;
import io.leme.common.cli.EtcdctlFlags;
import io.leme.common.cli.Printable;
import io.leme.common.cli.UsageException;
import io.leme.common.file.DurableFiles;
import io.leme.store.apply.StateRestore;
import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.config.SocketUrl;
import io.leme.store.follow.PromoteCommand;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.SnapshotStatus;
import io.leme.store.offline.etcd.EtcdSnapshot;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.store.server.BackupImport;
import io.leme.store.server.BackupTarget;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.UnknownFormatException;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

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
        var target = BackupTarget.of(file);
        Path draft = target.draft();
        try {
            SnapshotDownload.ofFirstAvailable(members(line, System.getenv())).to(draft);
            new SnapshotFile(draft).verifyFiles(RocksBackend::verifyFile);
            target.requireOlder(
                    () -> BackupTarget.inspect(target.file()), () -> BackupTarget.inspect(draft));
            DurableFiles.move(draft, target.file());
        } finally {
            Files.deleteIfExists(draft);
        }
        System.out.println("Snapshot saved at " + file);
        return 0;
    }

    private static int status(CommandLine line) throws IOException {
        boolean json = isJson(line);
        var file = new SnapshotFile(Path.of(line.operands().getFirst()));
        var status = SnapshotStatus.of(file, BackupImport.content(file, true), RocksBackend::open);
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
        OptionalLong bump = line.optionalCount("--bump-revision");
        if (bump.isPresent() && bump.getAsLong() < 2) {
            line.problem("--bump-revision", "is less than 2");
        }
        PrintStream out = System.out;
        try (var command = new PromoteCommand(members(line.check(), System.getenv()), out)) {
            if (line.isOn("--abort")) {
                command.abort();
                return 0;
            }
            boolean dryRun = line.isOn("--dry-run");
            if (line.isOn("--accept-source")) {
                boolean accepted =
                        command.acceptSource(() ->
                                !dryRun
                                        && isConfirmed(
                                                line,
                                                "Drop the copy",
                                                "nothing was changed",
                                                "drops the copy"));
                return accepted || dryRun ? 0 : 1;
            }
            PromoteCommand.Confirmation asked =
                    () ->
                            !dryRun
                                    && isConfirmed(
                                            line,
                                            "Promote this cluster",
                                            "nothing was changed",
                                            "promotes");
            boolean twoWriters = line.isOn("--allow-two-writers");
            boolean promoted =
                    (line.isOn("--force") && bump.isEmpty())
                            ? command.force(System.currentTimeMillis(), twoWriters, asked)
                            : command.promote(bump.orElse(0), twoWriters, asked);
            return promoted || dryRun ? 0 : 1;
        }
    }

    /// The members that a command calls; at least one. Asks for the password of a user who has
    /// none.
    static List<SnapshotDownload.Member> members(
            CommandLine line, Map<String, String> environment) {
        var flags = EtcdctlFlags.ofStoreCommand(line, environment);
        Optional<Path> trusted = flags.authority();
        Optional<KeyFiles> own = flags.identity(KeyFiles::new);
        boolean secure = trusted.isPresent() || own.isPresent();
        List<URI> urls =
                flags.endpoints().stream()
                        .filter(text -> !text.isBlank())
                        .map(text -> url(text.strip(), secure))
                        .toList();
        if (urls.isEmpty()) {
            throw new UsageException("--endpoints names no member");
        }
        Optional<Login> account =
                flags.user()
                        .map(name -> new Login(name, flags.password(EtcdctlFlags::askOnAnyInput)));
        return urls.stream()
                .map(url -> new SnapshotDownload.Member(url, trusted, own, account))
                .toList();
    }

    private static URI url(String text, boolean secure) {
        return SocketUrl.endpoint(text, secure)
                .orElseThrow(() ->
                        new UsageException("--endpoints: not [http[s]://]HOST:PORT: " + text));
    }

    /// Asks on standard input, unless `--yes` is given.
    ///
    /// @param declined printed for any answer but yes
    /// @param verb what `--yes` does without asking
    static boolean isConfirmed(CommandLine line, String question, String declined, String verb)
            throws IOException {
        if (line.isOn("--yes")) {
            return true;
        }
        System.out.print(question + "? [y/N] ");
        System.out.flush();
        String answer = new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
        if (answer != null && answer.strip().matches("(?i)y|yes")) {
            return true;
        }
        System.out.println(
                answer == null
                        ? "\n" + declined + "; --yes " + verb + " without asking"
                        : declined);
        return false;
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

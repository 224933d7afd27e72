package io.leme.store;

import io.leme.store.apply.StateRestore;
import io.leme.store.cli.DataDirectoryOptions;
import io.leme.store.cli.LogCommand;
import io.leme.store.cli.OfflineCommandRunner;
import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.config.SocketUrl;
import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.SnapshotStatus;
import io.leme.store.offline.etcd.EtcdSnapshot;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.store.storage.files.DurableFiles;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `leme snapshot`: saves the state of a running store, describes a snapshot, creates a new cluster
/// from one, and prints the log of a member.
@Command(
        name = "leme snapshot",
        mixinStandardHelpOptions = true,
        subcommands = LogCommand.class,
        description = "Saves, looks at and restores snapshots of a store, and prints its log.")
public final class SnapshotMain implements Runnable {
    @Spec private CommandSpec spec = CommandSpec.create();

    private SnapshotMain() {}

    /// Exits with 2 on invalid options and with 1 on failure.
    public static void main(String[] arguments) {
        System.exit(OfflineCommandRunner.run(new SnapshotMain(), arguments));
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "Name what to do: save, status, restore, log.");
    }

    @Command(
            name = "save",
            mixinStandardHelpOptions = true,
            description = "Saves the state of a member that runs to a file.")
    void save(
            @Parameters(paramLabel = "FILE", description = "Where to; replaced when it is there.")
                    Path file,
            @Option(
                            names = {"--endpoint", "--endpoints"},
                            defaultValue = "http://127.0.0.1:2379",
                            description = "The member to ask.")
                    URI endpoint,
            @Mixin ClientOptions options)
            throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".part");
        try {
            new SnapshotDownload(options.member(endpoint)).to(draft);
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
                SnapshotStatus.of(snapshot, content(snapshot, false), RocksBackend::open);
        System.out.println(status.text(form == OfflineCommandRunner.Form.JSON));
    }

    @Command(
            name = "restore",
            mixinStandardHelpOptions = true,
            description = "Makes the data directory of a member of a new cluster.")
    void restore(
            @Parameters(paramLabel = "FILE", description = "A snapshot.") Path file,
            @Mixin DataDirectoryOptions founder,
            @Option(
                            names = "--bump-revision",
                            defaultValue = "0",
                            description = "Added to the revision, so that none is seen twice.")
                    long bump,
            @Option(
                            names = "--mark-compacted",
                            description = "Let watchers of the old cluster notice.")
                    boolean markCompacted,
            @Option(
                            names = "--skip-hash-check",
                            description = "Take a database without a checksum, as member/snap/db.")
                    boolean skipHashCheck)
            throws IOException {
        if (bump < 0 || (markCompacted && bump == 0)) {
            throw new InvalidSettingsException("--mark-compacted needs a --bump-revision above 0");
        }
        var hash =
                founder.directory()
                        .build(
                                content(new SnapshotFile(file), skipHashCheck),
                                new StateRestore(bump, markCompacted));
        System.out.println("restored revision " + hash.revision());
    }

    private static DataDirectoryBuilder.Source content(SnapshotFile file, boolean skipHashCheck)
            throws IOException {
        return file.isDatabase()
                ? new EtcdSnapshot(file, !skipHashCheck, RocksBackend::open)
                : file::unpack;
    }

    /// The credentials of the client.
    static final class ClientOptions {
        @Option(names = "--cacert", description = "CA that the member's certificate comes from.")
        private @Nullable Path authority;

        @Option(names = "--cert", description = "Certificate to show.")
        private @Nullable Path certificate;

        @Option(names = "--key", description = "Its private key.")
        private @Nullable Path key;

        @Option(names = "--user", description = "name:password, where the store asks for one.")
        private @Nullable String user;

        SnapshotDownload.Member member(URI endpoint) {
            var socket = new SocketUrl(endpoint);
            if (socket.unixPath().isEmpty() && (socket.port() < 0 || socket.host().isEmpty())) {
                throw new InvalidSettingsException("--endpoint: not http://host:port: " + endpoint);
            }
            return new SnapshotDownload.Member(
                    endpoint,
                    Optional.ofNullable(authority),
                    KeyFiles.of(Optional.ofNullable(certificate), Optional.ofNullable(key)),
                    Optional.ofNullable(user).map(ClientOptions::account));
        }

        private static Login account(String text) {
            int colon = text.indexOf(':');
            if (colon < 1) {
                throw new InvalidSettingsException("--user: not name:password");
            }
            return new Login(text.substring(0, colon), text.substring(colon + 1));
        }
    }
}

package io.leme.store.cli;

import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.StoreSettings;
import io.leme.store.config.StoreSettings.Request;
import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.ratis.RatisNode;
import io.leme.store.server.RatisSettingsFactory;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that describe the member whose data directory is created, with etcd's names. The
/// member has to be started with the same values.
public final class DataDirectoryOptions {
    private static final String DEFAULT_NAME = "default";

    @Option(names = "--name", description = "Name of the member.")
    private String name = DEFAULT_NAME;

    @Option(names = "--data-dir", description = "Directory to make; name.etcd by default.")
    private @Nullable String dataDirectory;

    @Option(names = "--initial-cluster", description = "Founders, as name=URL,...")
    private @Nullable String initialCluster;

    @Option(names = "--initial-cluster-token", description = "Token of the new cluster.")
    private @Nullable String token;

    @Option(names = "--initial-advertise-peer-urls", description = "The member's peer URLs.")
    private @Nullable String peerUrls;

    @Option(
            names = "--up-data-dir",
            paramLabel = "DIR",
            description = "Make the store of `leme up --data-dir DIR`, in place of these five.")
    private @Nullable Path upDirectory;

    @Option(
            names = "--max-storage-format",
            paramLabel = "N",
            description = "Highest format to convert a database of etcd to; 0 is the latest.")
    private @Nullable String maxFormat;

    /// Returns a builder of the data directory.
    public DataDirectoryBuilder directory() throws IOException {
        StoreSettings settings = settings();
        if (upDirectory != null) {
            // As `leme up` makes it, which leaves the permissions of an existing one alone.
            Files.createDirectories(
                    upDirectory,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
        }
        return new DataDirectoryBuilder(
                settings,
                RocksBackend::open,
                log -> RatisNode.createEmpty(RatisSettingsFactory.of(settings, log)));
    }

    private StoreSettings settings() {
        boolean described =
                !name.equals(DEFAULT_NAME)
                        || Stream.of(dataDirectory, initialCluster, token, peerUrls)
                                .anyMatch(Objects::nonNull);
        if (upDirectory != null && described) {
            throw new InvalidSettingsException(
                    "--up-data-dir takes the place of --name, --data-dir and --initial-*");
        }
        List<String> flags =
                new ArrayList<>(
                        upDirectory == null ? List.of("--name=" + name) : flagsOfUp(upDirectory));
        add(flags, "data-dir", dataDirectory);
        add(flags, "max-storage-format", maxFormat);
        add(flags, "initial-cluster", initialCluster);
        add(flags, "initial-cluster-token", token);
        add(flags, "initial-advertise-peer-urls", peerUrls);
        return switch (StoreSettings.parse(flags, Map.of())) {
            case Request.Start start -> start.settings();
            case Request.Print print ->
                    throw new IllegalStateException("nothing asked for: " + print);
        };
    }

    /// As `leme up` starts its store with its default address.
    private static List<String> flagsOfUp(Path directory) {
        return List.of(
                "--name=leme",
                "--data-dir=" + directory.resolve("store"),
                "--initial-cluster=leme=https://localhost:2380",
                "--initial-cluster-token=leme-up",
                "--initial-advertise-peer-urls=https://localhost:2380");
    }

    private static void add(List<String> flags, String name, @Nullable String value) {
        if (value != null) {
            flags.add("--" + name + "=" + value);
        }
    }
}

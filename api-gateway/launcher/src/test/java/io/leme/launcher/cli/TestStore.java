package io.leme.launcher.cli;

import io.leme.client.LemeClient;
import io.leme.store.StoreServer;
import io.leme.store.config.StoreSettings;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.store.server.BackupImport;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A store of one member in this process, without TLS and without syncs.
public final class TestStore implements AutoCloseable {
    private final StoreServer server;
    private final LemeClient client;

    /// @param folder its data directory
    public TestStore(Path folder, String... moreFlags) throws Exception {
        this(folder, Optional.empty(), moreFlags);
    }

    /// A store that begins with a snapshot, as after `leme import`.
    public static TestStore importing(Path snapshot, Path folder) throws Exception {
        return new TestStore(folder, Optional.of(snapshot));
    }

    private TestStore(Path folder, Optional<Path> snapshot, String... moreFlags) throws Exception {
        String peer = "http://127.0.0.1:" + ServerPorts.next();
        String clients = "http://127.0.0.1:" + ServerPorts.next();
        List<String> flags =
                List.of(
                        "--name=test",
                        "--data-dir=" + folder,
                        "--listen-client-urls=" + clients,
                        "--advertise-client-urls=" + clients,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=test=" + peer,
                        "--unsafe-no-fsync=true");
        if (snapshot.isPresent()) {
            var start = (StoreSettings.Request.Start) StoreSettings.parse(flags, Map.of());
            BackupImport.run(start.settings(), snapshot.get());
        }
        server = startMember(Stream.concat(flags.stream(), Stream.of(moreFlags)).toList());
        server.ready().get();
        client = LemeClient.builder().endpoints(endpoint()).build();
    }

    /// Starts a member with the flags of `leme store`, and returns before it is ready.
    public static StoreServer startMember(List<String> flags) throws Exception {
        var start = (StoreSettings.Request.Start) StoreSettings.parse(flags, Map.of());
        return StoreServer.start(
                start.settings(),
                (reason, cause) -> {
                    throw new AssertionError(reason, cause);
                });
    }

    /// Takes an image of the data directory of an idle store.
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    public String endpoint() {
        return "http://127.0.0.1:" + server.clientPort();
    }

    public String inProcessEndpoint() {
        return server.openInProcess("gateway");
    }

    /// Is closed with the store.
    public LemeClient client() {
        return client;
    }

    void saveSnapshot(Path file) throws Exception {
        var member =
                new SnapshotDownload.Member(
                        URI.create(endpoint()),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        new SnapshotDownload(member).to(file);
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}

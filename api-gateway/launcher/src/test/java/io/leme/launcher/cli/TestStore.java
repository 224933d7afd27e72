package io.leme.launcher.cli;

import io.leme.client.LemeClient;
import io.leme.fixtures.FreePorts;
import io.leme.store.StoreServer;
import io.leme.store.config.StoreSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A store of one member in this process, without TLS and without syncs.
public final class TestStore implements AutoCloseable {
    private final StoreServer server;
    private final LemeClient client;

    /// @param folder its data directory
    public TestStore(Path folder, String... moreFlags) throws Exception {
        String peer = "http://127.0.0.1:" + FreePorts.take();
        String clients = "http://127.0.0.1:" + FreePorts.take();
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
        var start =
                (StoreSettings.Request.Start)
                        StoreSettings.parse(
                                Stream.concat(flags.stream(), Stream.of(moreFlags)).toList(),
                                Map.of());
        server =
                StoreServer.start(
                        start.settings(),
                        (reason, cause) -> {
                            throw new AssertionError(reason, cause);
                        });
        server.ready().get();
        client = LemeClient.builder().endpoints(endpoint()).build();
    }

    public String endpoint() {
        return "http://127.0.0.1:" + server.clientPort();
    }

    /// Is closed with the store.
    public LemeClient client() {
        return client;
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}

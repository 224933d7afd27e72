package io.leme.testbed.cluster;

import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A gateway that reaches the members over links of its own.
///
/// @param url where it listens
public record FaultyGateway(LocalApiServer server, StoreLinks links, URI url)
        implements AutoCloseable {
    /// Returns before the gateway is ready.
    ///
    /// @param home its data directory, which has its name
    public static FaultyGateway start(
            Path home, List<URI> members, List<String> javaOptions, List<String> flags)
            throws IOException {
        var links = new StoreLinks(members);
        int port = ServerPorts.next();
        var server =
                LocalApiServer.gateway(home, Target.plain(links.urls()), port, javaOptions, flags);
        return new FaultyGateway(server, links, ServerPorts.url("https", port));
    }

    /// Gateways of one store need the same keys, which exist as soon as this one listens.
    public void copyKeysTo(Path home) throws IOException, InterruptedException {
        server.process()
                .awaitReady(
                        server.name(), Polling.NORMAL, () -> ServerPorts.acceptsConnections(url));
        DataDirectory.copy(server.file("pki"), Files.createDirectories(home).resolve("pki"));
    }

    @Override
    public void close() {
        server.kill();
        links.close();
    }

    @Override
    public String toString() {
        return server.name();
    }
}

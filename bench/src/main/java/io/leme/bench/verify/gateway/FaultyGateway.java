package io.leme.bench.verify.gateway;

import io.leme.testbed.cluster.Link;
import io.leme.testbed.cluster.LinkProxy;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.cluster.SystemCommand;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A gateway that reaches each member over a link of its own.
///
/// A fault *claims* the gateway while it keeps it from working. Used by one thread.
public final class FaultyGateway implements AutoCloseable {
    private final String name;
    private final URI url = URI.create("https://127.0.0.1:" + ServerPorts.next());
    private final List<LinkProxy> proxies = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private final LocalApiServer server;
    private boolean claimed;
    private Duration lag = Duration.ZERO;

    /// Starts the gateway, and returns before it is ready.
    ///
    /// @param home its data directory, which has its name
    public FaultyGateway(Path home, List<URI> members, List<String> javaOptions, List<String> flags)
            throws IOException {
        for (URI member : members) {
            proxies.add(new LinkProxy());
            links.add(new Link());
            proxies.getLast().forwardTo(member.getPort(), links.getLast());
        }
        List<URI> store =
                proxies.stream()
                        .map(each -> URI.create("http://127.0.0.1:" + each.port()))
                        .toList();
        this.name = home.getFileName().toString();
        this.server = LocalApiServer.gateway(home, store, url.getPort(), javaOptions, flags);
    }

    public LocalApiServer server() {
        return server;
    }

    ServerProcess process() {
        return server.process();
    }

    URI url() {
        return url;
    }

    /// One for each member, in their order.
    public List<Link> links() {
        return List.copyOf(links);
    }

    /// Sets the delay that its links have without a fault.
    void setLag(Duration lag) {
        this.lag = lag;
        setExtraDelay(Duration.ZERO);
    }

    Duration lag() {
        return lag;
    }

    void setExtraDelay(Duration delay) {
        links.forEach(link -> link.setDelay(lag.plus(delay)));
    }

    /// Closes its connections to the store.
    void closeConnections() {
        proxies.forEach(LinkProxy::closeConnections);
    }

    boolean isClaimed() {
        return claimed;
    }

    void setClaimed(boolean claimed) {
        this.claimed = claimed;
    }

    /// Gateways of one store need the same keys, which exist as soon as this one listens.
    void copyKeysTo(Path home) throws IOException, InterruptedException {
        process().awaitReady(name, Polling.NORMAL, () -> ServerPorts.acceptsConnections(url));
        SystemCommand.run(
                "cp",
                "-Rp",
                server.file("pki").toString(),
                Files.createDirectories(home).toString());
    }

    @Override
    public void close() {
        process().kill();
        proxies.forEach(LinkProxy::close);
    }

    @Override
    public String toString() {
        return name;
    }
}

package io.leme.testbed.cluster;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The links over which a standby or a gateway reaches the members of a store.
public final class StoreLinks implements AutoCloseable {
    private final List<LinkProxy> proxies = new ArrayList<>();
    private final List<Link> requests = new ArrayList<>();
    private final List<Link> responses = new ArrayList<>();

    public StoreLinks(List<URI> members) throws IOException {
        for (URI member : members) {
            var route = new LinkProxy.Route(new Link(), new Link());
            requests.add(route.toServer());
            responses.add(route.toClient());
            proxies.add(new LinkProxy());
            proxies.getLast().forwardTo(member.getPort(), _ -> Optional.of(route));
        }
    }

    public List<URI> urls() {
        return proxies.stream().map(each -> ServerPorts.url("http", each.port())).toList();
    }

    /// The flag with which a store follows over these links.
    public String flag() {
        return ServerPorts.flag("--follow", urls());
    }

    /// Delays both directions.
    public void setDelay(Duration delay) {
        all().forEach(link -> link.setDelay(delay));
    }

    /// One for each member, in their order.
    public List<Link> requests() {
        return List.copyOf(requests);
    }

    public List<Link> responses() {
        return List.copyOf(responses);
    }

    /// Both directions to one member.
    public List<Link> of(int member) {
        return List.of(requests.get(member), responses.get(member));
    }

    public List<Link> all() {
        return Stream.concat(requests.stream(), responses.stream()).toList();
    }

    public void closeConnections() {
        proxies.forEach(LinkProxy::closeConnections);
    }

    @Override
    public void close() {
        proxies.forEach(LinkProxy::close);
    }
}

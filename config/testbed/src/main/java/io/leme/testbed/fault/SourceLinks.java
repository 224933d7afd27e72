package io.leme.testbed.fault;

import io.leme.testbed.cluster.Link;
import io.leme.testbed.cluster.LinkProxy;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The links over which a standby reaches the members of its source, and their faults.
public final class SourceLinks implements AutoCloseable {
    private static final int MAX_DELAY_MILLIS = 200;
    private static final Duration SHORTEST_FAULT = Duration.ofSeconds(1);

    private final List<LinkProxy> proxies = new ArrayList<>();
    private final List<Link> requests = new ArrayList<>();
    private final List<Link> responses = new ArrayList<>();

    public SourceLinks(List<URI> members) throws IOException {
        for (URI member : members) {
            var route = new LinkProxy.Route(new Link(), new Link());
            requests.add(route.toServer());
            responses.add(route.toClient());
            proxies.add(new LinkProxy());
            proxies.getLast().forwardTo(member.getPort(), _ -> Optional.of(route));
        }
    }

    public List<URI> urls() {
        return proxies.stream().map(each -> URI.create("http://127.0.0.1:" + each.port())).toList();
    }

    /// The flag with which a store follows over these links.
    public String flag() {
        return urls().stream().map(URI::toString).collect(Collectors.joining(",", "--follow=", ""));
    }

    /// Delays both directions.
    public void setDelay(Duration delay) {
        all().forEach(link -> link.setDelay(delay));
    }

    /// Those of the kinds that can happen to these links.
    public List<FaultType> types(Collection<FaultKind> kinds) {
        return kinds.stream()
                .filter(EnumSet.range(FaultKind.PARTITION, FaultKind.CONNECTION_RESET)::contains)
                .sorted()
                .map(kind ->
                        new FaultType(
                                kind.toString(),
                                random ->
                                        begin(kind, random)
                                                .map(fault -> fault.lasting(SHORTEST_FAULT))))
                .toList();
    }

    private Optional<Fault> begin(FaultKind kind, RandomGenerator random) {
        int member = random.nextInt(proxies.size());
        return switch (kind) {
            case PARTITION -> NetworkFaults.cut("all", all());
            case ONE_SIDED_CUT ->
                    random.nextBoolean()
                            ? NetworkFaults.cut("requests", requests)
                            : NetworkFaults.cut("responses", responses);
            case PARTIAL_CUT ->
                    NetworkFaults.cut(
                            "member " + (member + 1),
                            List.of(requests.get(member), responses.get(member)));
            case DELAY -> {
                setDelay(Duration.ofMillis(random.nextInt(MAX_DELAY_MILLIS)));
                yield Optional.of(Fault.of("all", () -> setDelay(Duration.ZERO)));
            }
            case CONNECTION_RESET -> {
                closeConnections();
                yield Optional.of(Fault.of("all", this::closeConnections));
            }
            default -> Optional.empty();
        };
    }

    private List<Link> all() {
        return Stream.concat(requests.stream(), responses.stream()).toList();
    }

    private void closeConnections() {
        proxies.forEach(LinkProxy::closeConnections);
    }

    @Override
    public void close() {
        proxies.forEach(LinkProxy::close);
    }
}

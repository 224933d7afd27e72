package io.leme.store.service.cluster;

import io.leme.store.config.SocketUrl;
import io.leme.store.consensus.Membership;
import io.leme.store.consensus.Membership.Peer;
import io.leme.store.consensus.PeerEndpoint;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides where each other member is called: at one of its peer URLs, with TLS if that is `https`.
///
/// An operator updates the URLs of a member first, and restarts it later. So a member is called
/// where it was until it answers at a new URL, and the cluster keeps its quorum meanwhile. The
/// address in the log's configuration is tried last, because older releases called that one
/// whatever the URLs were.
///
/// [#run] has to be called periodically. Threads: any.
public final class PeerAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(PeerAddresses.class);

    /// Between two searches for a member that does not answer, and for one that has not moved yet.
    private static final int RUNS_IF_SILENT = 2;

    private static final int RUNS_IF_ANSWERING = 50;

    private final Self self;
    private final Supplier<Map<Long, List<String>>> peerUrls;
    private final Membership membership;
    private final LongFunction<CompletableFuture<Boolean>> isReachable;
    private final Map<Long, Route> routes = new HashMap<>();
    private @Nullable Sources sources;
    private Set<Long> members = Set.of();

    /// One for each other member, made anew only when the sources change.
    private List<Runnable> checks = List.of();

    private record Sources(Map<Long, List<String>> peerUrls, List<Peer> logged) {}

    /// @param secure whether this member listens with TLS
    /// @param initialUrls the peer URLs of the members that it was started with
    /// @param onlyUrls never try the log's address of a member that has URLs. That of a founder
    ///   that has moved may be `localhost`, where this member would answer itself.
    public record Self(
            long id, boolean secure, Map<Long, List<String>> initialUrls, boolean onlyUrls) {}

    public PeerAddresses(Self self, KnownCluster known, Members members, Membership membership) {
        this(self, () -> known.description().peerUrls(), membership, members::isReachable);
    }

    PeerAddresses(
            Self self,
            Supplier<Map<Long, List<String>>> peerUrls,
            Membership membership,
            LongFunction<CompletableFuture<Boolean>> isReachable) {
        this.self = self;
        this.peerUrls = peerUrls;
        this.membership = membership;
        this.isReachable = isReachable;
    }

    public synchronized void run() {
        var now = new Sources(Map.copyOf(peerUrls.get()), List.copyOf(membership.current()));
        if (!now.equals(sources)) {
            checks = checks(now.peerUrls, now.logged);
            sources = now;
        }
        checks.forEach(Runnable::run);
    }

    private List<Runnable> checks(Map<Long, List<String>> known, List<Peer> peers) {
        List<Runnable> found = new ArrayList<>();
        Map<Long, List<PeerEndpoint>> listed = new HashMap<>();
        known.forEach((id, urls) -> listed.put(id, endpoints(urls)));
        if (!known.containsKey(self.id())) {
            // A new member replays URLs that are older than those it was started with.
            self.initialUrls().forEach((id, urls) -> listed.put(id, endpoints(urls)));
        }
        Map<Long, PeerEndpoint> logged = new HashMap<>();
        for (Peer peer : peers) {
            logged.put(peer.id(), new PeerEndpoint(peer.host(), peer.port(), self.secure()));
            listed.putIfAbsent(
                    peer.id(), endpoints(self.initialUrls().getOrDefault(peer.id(), List.of())));
        }
        listed.forEach((id, own) -> {
            Optional<PeerEndpoint> last =
                    Optional.ofNullable(logged.get(id))
                            .filter(_ -> own.isEmpty() || !self.onlyUrls())
                            .filter(old -> !isOfAnother(old, id, listed));
            if (id != self.id() && (!own.isEmpty() || last.isPresent())) {
                Route route =
                        routes.computeIfAbsent(
                                id,
                                _ -> new Route(id, own.isEmpty() ? last.get() : own.getFirst()));
                found.add(() -> route.check(own, last));
            }
        });
        members = Set.copyOf(listed.keySet());
        return found;
    }

    /// All that the state, the log or another member has named.
    public synchronized Set<Long> members() {
        return members;
    }

    /// Where a member is called; empty for an unknown one.
    synchronized Optional<PeerEndpoint> of(long member) {
        return Optional.ofNullable(routes.get(member)).map(route -> route.current);
    }

    /// Calls a member where it has said that it is, until its peer URLs change.
    synchronized void locate(long member, PeerEndpoint endpoint) {
        Route route = routes.get(member);
        if (route != null) {
            route.located = true;
            route.use(endpoint);
        }
    }

    private static boolean isOfAnother(
            PeerEndpoint endpoint, long member, Map<Long, List<PeerEndpoint>> listed) {
        return listed.entrySet().stream()
                .anyMatch(other -> other.getKey() != member && other.getValue().contains(endpoint));
    }

    /// Without Unix sockets, which only a member that is alone can have.
    static List<PeerEndpoint> endpoints(List<String> urls) {
        return urls.stream()
                .map(url -> new SocketUrl(URI.create(url)))
                .filter(url -> url.unixPath().isEmpty())
                .map(url -> new PeerEndpoint(url.host(), url.port(), url.isSecure()))
                .toList();
    }

    /// Guarded by the lock of the outer object.
    private final class Route {
        private final long member;
        private PeerEndpoint current;
        private boolean answered;
        private boolean searching;
        private long runs;
        private List<PeerEndpoint> lastListed = List.of();

        /// Whether the member has announced its URL. If so, no other URL is tried, because another
        /// member may answer at a listed one.
        private boolean located;

        Route(long member, PeerEndpoint first) {
            this.member = member;
            current = first;
            membership.setAddress(member, first);
        }

        void check(List<PeerEndpoint> listed, Optional<PeerEndpoint> logged) {
            located &= listed.equals(lastListed);
            lastListed = listed;
            if (located
                    || searching
                    || (answered && (listed.isEmpty() || listed.contains(current)))) {
                return;
            }
            Set<PeerEndpoint> candidates = new LinkedHashSet<>(listed);
            candidates.add(current);
            logged.ifPresent(candidates::add);
            if (candidates.size() == 1 || runs++ % RUNS_IF_SILENT != 0) {
                return;
            }
            searching = true;
            boolean mayWait = answered && (runs - 1) % RUNS_IF_ANSWERING != 0;
            var _ =
                    (mayWait ? isReachable.apply(member) : CompletableFuture.completedFuture(false))
                            .thenAccept(reachable ->
                                    search(
                                            reachable
                                                    ? Collections.emptyIterator()
                                                    : candidates.iterator()));
        }

        /// Takes the first of the candidates that answers.
        private void search(Iterator<PeerEndpoint> candidates) {
            if (!candidates.hasNext()) {
                synchronized (PeerAddresses.this) {
                    searching = false;
                }
                return;
            }
            PeerEndpoint next = candidates.next();
            var _ =
                    membership
                            .probe(next)
                            .whenComplete((_, silent) -> {
                                if (silent == null) {
                                    found(next);
                                } else {
                                    search(candidates);
                                }
                            });
        }

        private void found(PeerEndpoint endpoint) {
            synchronized (PeerAddresses.this) {
                searching = false;
                if (!located) {
                    use(endpoint);
                }
            }
        }

        private void use(PeerEndpoint endpoint) {
            answered = true;
            if (!endpoint.equals(current)) {
                LOG.info(
                        "member {} is called at {} from now on",
                        Long.toHexString(member),
                        endpoint);
                current = endpoint;
                membership.setAddress(member, endpoint);
            }
        }
    }
}

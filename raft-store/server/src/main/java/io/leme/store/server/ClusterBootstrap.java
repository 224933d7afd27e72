package io.leme.store.server;

import io.leme.store.base.Ticker;
import io.leme.store.config.ClusterSettings.MemberAddress;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.MemberDirectory;
import io.leme.store.config.MemberDirectory.Owner;
import io.leme.store.config.SocketUrl;
import io.leme.store.config.StoreSettings;
import io.leme.store.ratis.config.RatisSettings.PeerTls;
import io.leme.store.ratis.peer.DescribeClusterCall;
import io.leme.store.server.discovery.Discovery;
import io.leme.store.service.cluster.ClusterDescription;
import io.leme.store.service.cluster.KnownCluster;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Determines the ids of this member and of its cluster (etcd: `bootstrap`). The ids of a founder
/// follow from its flags, or from the members that [Discovery] finds. The id of a member that was
/// added later, and starts with `--initial-cluster-state existing`, is known only to the cluster,
/// which is asked for it by the peer URLs. From the second start on the data directory has the ids,
/// and those flags have no effect, as in etcd.
///
/// Also ensures that a founder starts without data only once (etcd: `isMemberBootstrapped`).
public final class ClusterBootstrap {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrap.class);
    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(3);

    /// Long, because a member whose first call is slow must not begin as if it were new, or fail to
    /// join. Members that don't run refuse at once.
    private static final Duration FIRST_START_TIMEOUT = Duration.ofSeconds(10);

    private static final String NO_ANSWER =
            "cannot fetch cluster info from peer urls: no member answers";

    private final StoreSettings settings;

    private ClusterBootstrap(StoreSettings settings) {
        this.settings = settings;
    }

    /// @throws InvalidSettingsException when no member answers or none knows this one, or when this
    ///   one starts without data although others know it
    public static StoreSettings resolve(StoreSettings settings) {
        EtcdDirectoryImport.run(settings);
        ForcedNewCluster.run(settings);
        Optional<Owner> owner = MemberDirectory.owner(settings.member().dataDirectory());
        if (owner.isPresent()) {
            return new ClusterBootstrap(settings).restart(owner.get());
        }
        ClusterBootstrap resolver = new ClusterBootstrap(Discovery.complete(settings));
        if (settings.existing()) {
            return resolver.join();
        }
        resolver.requireFirstStart();
        return resolver.settings;
    }

    /// Refuses the start of a founder that has lost its data. It does not know its votes and what
    /// it has acknowledged, so a new start could lose acknowledged writes of the cluster. A member
    /// that was removed meanwhile has to be added again with a new id.
    private void requireFirstStart() {
        if (settings.cluster().members().size() == 1) {
            return;
        }
        long id = settings.member().id();
        List<ClusterDescription> answers =
                askOthers(FIRST_START_TIMEOUT, _ -> false).stream()
                        .filter(cluster -> cluster.clusterId() == settings.cluster().clusterId())
                        .toList();
        if (answers.stream().anyMatch(cluster -> cluster.started().contains(id))) {
            throw new InvalidSettingsException(
                    """
                    member %x has already been bootstrapped, and its data is gone: remove it from \
                    the cluster, add it again, and start it with --initial-cluster-state existing\
                    """
                            .formatted(id));
        }
        if (answers.stream().anyMatch(cluster -> !cluster.peerUrls().containsKey(id))) {
            throw new InvalidSettingsException(
                    """
                    member %x was removed from the cluster: add it again, and start it with \
                    --initial-cluster-state existing\
                    """
                            .formatted(id));
        }
    }

    /// Prefers a member that awaits this one. Another may be behind, and know no member with these
    /// URLs, or the one that this one replaces.
    private StoreSettings join() {
        List<ClusterDescription> answers = askOthers(FIRST_START_TIMEOUT, this::awaitsThisMember);
        if (answers.isEmpty()) {
            throw new InvalidSettingsException(NO_ANSWER);
        }
        ClusterDescription known =
                answers.stream()
                        .filter(answer -> ownId(answer).isPresent())
                        .findFirst()
                        .orElseThrow(this::notAdded);
        long id = ownId(known).orElseThrow();
        return isFounder(id, known.clusterId())
                ? settings
                : settings.asAdded(id, known.clusterId(), addresses(known));
    }

    private boolean awaitsThisMember(ClusterDescription cluster) {
        return ownId(cluster).filter(id -> !cluster.started().contains(id)).isPresent();
    }

    private InvalidSettingsException notAdded() {
        return new InvalidSettingsException(
                "the cluster knows no member with the peer URLs " + ownUrls() + ": add it first");
    }

    /// Starts with existing data. A member that was added later asks for the current addresses of
    /// the others. Without an answer it uses only its own, as its data has the rest.
    private StoreSettings restart(Owner owner) {
        if (isFounder(owner.memberId(), owner.clusterId())) {
            return settings;
        }
        LOG.info(
                "restarting as member {} of cluster {}, whose data is in {}",
                Long.toHexString(owner.memberId()),
                Long.toHexString(owner.clusterId()),
                settings.member().dataDirectory());
        if (!owner.founders().isEmpty()) {
            warnOfUnknownMembers(owner);
            return settings.asFounder(owner.memberId(), owner.clusterId(), owner.founders());
        }
        Predicate<ClusterDescription> isOwn = cluster -> cluster.clusterId() == owner.clusterId();
        List<MemberAddress> known = new ArrayList<>();
        askOthers(RESTART_TIMEOUT, isOwn).stream()
                .filter(isOwn)
                .findFirst()
                .ifPresent(cluster -> known.addAll(addresses(cluster)));
        if (known.stream().noneMatch(member -> member.id() == owner.memberId())) {
            known.add(self(owner.memberId()));
        }
        return settings.asAdded(owner.memberId(), owner.clusterId(), known);
    }

    /// The operator may believe that these members have copies of the data. `leme up` names the
    /// peers that it knew last, which may be gone.
    private void warnOfUnknownMembers(Owner owner) {
        if (settings.existing() && settings.member().reconfiguration().oddVoters()) {
            return;
        }
        Set<URI> known = new HashSet<>();
        owner.founders().forEach(founder -> known.addAll(founder.peerUrls()));
        KnownCluster.savedPeerUrls(settings.member().dataDirectory())
                .values()
                .forEach(urls -> urls.stream().map(URI::create).forEach(known::add));
        List<URI> unknown = othersUrls().filter(url -> !known.contains(url)).toList();
        if (!unknown.isEmpty()) {
            LOG.warn(
                    "--initial-cluster is ignored, because the data directory has a cluster"
                            + " already, with no member at {}: 'etcdctl member add' adds one",
                    unknown);
        }
    }

    private boolean isFounder(long id, long clusterId) {
        return id == settings.member().id() && clusterId == settings.cluster().clusterId();
    }

    /// Asks all other members at once, because some may be slow or gone.
    ///
    /// @return only the first answer that is `enough`, or else all answers
    private List<ClusterDescription> askOthers(
            Duration timeout, Predicate<ClusterDescription> enough) {
        Optional<PeerTls> tls = tls();
        var first = new CompletableFuture<List<ClusterDescription>>();
        List<ClusterDescription> all = new CopyOnWriteArrayList<>();
        List<CompletableFuture<Void>> calls = new ArrayList<>();
        for (URI url : othersUrls().toList()) {
            Runnable call =
                    () -> {
                        Optional<ClusterDescription> answer = describeCluster(url, tls, timeout);
                        answer.ifPresent(all::add);
                        answer.filter(enough).map(List::of).ifPresent(first::complete);
                    };
            calls.add(CompletableFuture.runAsync(call, Thread::startVirtualThread));
        }
        var ended = CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new));
        var _ = CompletableFuture.anyOf(first, ended).join();
        return first.getNow(all);
    }

    private Stream<URI> othersUrls() {
        return settings.cluster().members().stream()
                .filter(member -> member.id() != settings.member().id())
                .flatMap(member -> member.peerUrls().stream());
    }

    private Optional<PeerTls> tls() {
        return settings.member().security().peer().map(RatisSettingsFactory::tls);
    }

    /// By the scheme of the URL first. Older releases went by this member's own port instead, so
    /// that the URLs of their clusters may name the wrong one.
    private Optional<ClusterDescription> describeCluster(
            URI url, Optional<PeerTls> tls, Duration timeout) {
        return Stream.of(
                        RatisSettingsFactory.isSecure(url),
                        RatisSettingsFactory.listensWithTls(settings))
                .map(secure -> tls.filter(_ -> secure))
                .distinct()
                .flatMap(chosen -> ask(url, chosen, timeout).stream())
                .findFirst();
    }

    private Optional<ClusterDescription> ask(URI url, Optional<PeerTls> tls, Duration timeout) {
        try {
            return Optional.of(
                    ClusterDescription.decode(
                            DescribeClusterCall.send(
                                    RatisSettingsFactory.address(url),
                                    tls,
                                    timeout,
                                    Ticker.SYSTEM)));
        } catch (IOException silent) {
            // Founders that start together do not answer yet.
            LOG.atLevel(settings.existing() ? Level.INFO : Level.DEBUG)
                    .log("{}", silent.getMessage());
            return Optional.empty();
        }
    }

    /// Host names are looked up only if no member has the same URLs as text.
    private Optional<Long> ownId(ClusterDescription known) {
        List<String> own = ownUrls();
        for (Map.Entry<Long, List<String>> member : known.peerUrls().entrySet()) {
            if (member.getValue().stream().sorted().toList().equals(own)) {
                return Optional.of(member.getKey());
            }
        }
        for (MemberAddress member : addresses(known)) {
            if (SocketUrl.areSameSockets(member.peerUrls(), settings.member().urls().peer())) {
                return Optional.of(member.id());
            }
        }
        return Optional.empty();
    }

    private List<String> ownUrls() {
        return settings.member().urls().peer().stream().map(URI::toString).sorted().toList();
    }

    private List<MemberAddress> addresses(ClusterDescription known) {
        List<MemberAddress> all = new ArrayList<>();
        known.peerUrls()
                .forEach((id, urls) ->
                        all.add(
                                new MemberAddress(
                                        id, "", urls.stream().map(URI::create).toList())));
        return all;
    }

    private MemberAddress self(long id) {
        return new MemberAddress(id, settings.member().name(), settings.member().urls().peer());
    }
}

package io.leme.testbed.cluster;

import io.leme.common.file.DurableFiles;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import io.leme.testbed.report.Figure;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// The members of one server program on loopback, and the links between them, with all data below
/// one directory.
///
/// Thread-safe, if only one thread at a time starts and stops a member.
public final class LocalCluster implements ProcessGroup, AutoCloseable {
    private static final Duration LONGEST_ELECTION = Duration.ofSeconds(60);

    private final LocalClusterSettings settings;
    private final Path directory;
    private final String prefix;
    private final Optional<Target.Tls> tls;
    private final List<LocalMember> members = new CopyOnWriteArrayList<>();
    private final AtomicInteger created = new AtomicInteger();
    private final Link sharedLink = new Link();
    private final Map<List<LocalMember>, Link> links = new ConcurrentHashMap<>();
    private final Map<List<LocalMember>, Link> firewalls = new ConcurrentHashMap<>();

    private volatile Map<Figure, Double> startFigures = Map.of();

    /// How clients and members are connected.
    public enum Network {
        PLAIN,
        TLS,
        /// TLS, with a proxy in front of each peer port for [#setRoundTrip].
        PROXIED,
        /// Plain text, with proxies that find out which member has opened a connection. So each
        /// direction between two members is a [Link] of its own, without root. Needs Linux.
        FAULTY;

        boolean hasProxies() {
            return this == PROXIED || this == FAULTY;
        }

        boolean createsCertificates() {
            return this == TLS || this == PROXIED;
        }
    }

    private LocalCluster(
            LocalClusterSettings settings,
            Path directory,
            String prefix,
            Optional<Target.Tls> tls) {
        this.settings = settings;
        this.directory = directory;
        this.prefix = prefix;
        this.tls = tls;
    }

    /// Starts the members `m1`, `m2` and so on, and returns when each answers a linearizable read.
    /// Each logs to `NAME.log` in the directory.
    public static LocalCluster start(
            ServerProgram program, int size, Path directory, Network network)
            throws IOException, InterruptedException {
        return start(LocalClusterSettings.plain(program, size, network), directory, "m");
    }

    /// @param prefix of the members' names
    public static LocalCluster start(LocalClusterSettings settings, Path directory, String prefix)
            throws IOException, InterruptedException {
        return found(settings, directory, prefix, LocalCluster::startAll);
    }

    /// Restores the members `r1`, `r2` and so on from a snapshot, and starts them as [#start] does.
    public static LocalCluster restore(LocalClusterSettings settings, Path directory, Path snapshot)
            throws IOException, InterruptedException {
        return found(settings, directory, "r", cluster -> cluster.restoreInPlace(snapshot));
    }

    /// The first start of members that have their addresses and flags.
    public interface FirstStart {
        void run(LocalCluster cluster) throws IOException, InterruptedException;
    }

    public static LocalCluster found(
            LocalClusterSettings settings, Path directory, String prefix, FirstStart start)
            throws IOException, InterruptedException {
        Optional<Target.Tls> tls =
                Optional.of(directory.resolve("pki"))
                        .filter(_ -> settings.network().createsCertificates())
                        .map(LocalCluster::createCertificates);
        return found(new LocalCluster(settings, directory, prefix, tls), start);
    }

    /// The members `m1`, `m2` and so on, not started.
    ///
    /// @param tls what clients need, if the caller gives the members certificates
    public static LocalCluster prepare(
            ServerProgram program, int size, Path directory, Optional<Target.Tls> tls)
            throws IOException, InterruptedException {
        var settings = LocalClusterSettings.plain(program, size, Network.PLAIN);
        return found(new LocalCluster(settings, directory, "m", tls), _ -> {});
    }

    private static LocalCluster found(LocalCluster cluster, FirstStart start)
            throws IOException, InterruptedException {
        return Startup.run(closer -> {
            var _ = closer.add(cluster);
            for (int i = 0; i < cluster.settings.size(); i++) {
                cluster.members.add(cluster.createMember());
            }
            cluster.members.forEach(member -> cluster.configure(member, List.of()));
            start.run(cluster);
            return cluster;
        });
    }

    /// Writes the files that are missing: an authority, and one pair for both ports of all members.
    ///
    /// @return what clients need
    public static Target.Tls createCertificates(Path directory) {
        var keys = PkiDirectory.open(directory, Clock.systemUTC(), new SecureRandom());
        var _ =
                keys.identity(
                        "member",
                        CertificateProfile.peer("member", List.of("localhost", "127.0.0.1")));
        return new Target.Tls(keys.authorityCertificate(), Optional.empty(), Optional.empty());
    }

    private LocalMember createMember() throws IOException {
        int number = created.incrementAndGet();
        var member = new LocalMember(settings, directory.resolve(prefix + number), number, tls);
        if (settings.network().hasProxies()) {
            member.peerProxy()
                    .forwardTo(member.address().peerUrl().getPort(), port -> route(port, member));
        }
        return member;
    }

    private Optional<LinkProxy.Route> route(int clientPort, LocalMember server) {
        if (settings.network() == Network.PROXIED) {
            return Optional.of(new LinkProxy.Route(sharedLink, sharedLink));
        }
        return SocketOwner.find(clientPort, server.peerProxy().port(), members)
                .map(client ->
                        new LinkProxy.Route(
                                link(client, server),
                                link(server, client),
                                firewall(client, server)));
    }

    private void configure(LocalMember member, List<String> more) {
        var flags = new ArrayList<>(identityFlags(member));
        Stream.of(member.address().listenerFlags(), settings.flags(), more).forEach(flags::addAll);
        if (settings.network().createsCertificates()) {
            for (String port : List.of("--", "--peer-")) {
                flags.add(port + "cert-file=" + directory.resolve("pki/member.crt"));
                flags.add(port + "key-file=" + directory.resolve("pki/member.key"));
            }
            flags.add("--peer-trusted-ca-file=" + tls.orElseThrow().trustedCa());
            flags.add("--peer-client-cert-auth");
        }
        member.setFlags(flags);
    }

    public List<String> identityFlags(LocalMember member) {
        List<MemberAddress> all = members.stream().map(LocalMember::address).toList();
        return member.address().identityFlags(all, member.dataDirectory());
    }

    private void startAll() throws IOException, InterruptedException {
        long start = System.nanoTime();
        for (LocalMember member : members) {
            member.start();
        }
        for (LocalMember member : members) {
            member.awaitReady();
        }
        startFigures = readySince(start);
    }

    /// Kills all members, starts them again with their data, and returns when each responds.
    public void crashAndRestart() throws IOException, InterruptedException {
        members.forEach(LocalMember::kill);
        startAll();
    }

    /// Kills all members, and restores them at their addresses, without a bump of the revision.
    public void restoreInPlace(Path snapshot) throws IOException, InterruptedException {
        members.forEach(LocalMember::kill);
        for (LocalMember member : members) {
            DurableFiles.remove(member.dataDirectory());
            configure(member, List.of());
            var command = new ArrayList<>(settings.store().snapshotCommand());
            command.addAll(List.of("restore", snapshot.toString()));
            if (!settings.store().isEtcd()) {
                command.add("--bump-revision=0");
            }
            command.addAll(identityFlags(member));
            SystemCommand.run(command.toArray(String[]::new));
        }
        startAll();
    }

    /// Prepares a claimed member that will join the present ones. The cluster is not told of it.
    public LocalMember prepareJoiner() throws IOException {
        LocalMember joiner = createMember();
        var _ = joiner.tryClaim();
        members.add(joiner);
        configure(joiner, List.of("--initial-cluster-state=existing"));
        return joiner;
    }

    /// Ends a member that the cluster has removed.
    public void discard(LocalMember member) {
        members.remove(member);
        member.close();
    }

    public LocalClusterSettings settings() {
        return settings;
    }

    /// With those that join and leave.
    public List<LocalMember> members() {
        return List.copyOf(members);
    }

    public int size() {
        return members.size();
    }

    public List<LocalMember> others(LocalMember member) {
        return members.stream().filter(other -> !other.equals(member)).toList();
    }

    /// The members that no fault has claimed.
    public List<LocalMember> unclaimed() {
        return members.stream().filter(member -> !member.isClaimed()).toList();
    }

    /// The unclaimed member that reports that it leads; of several, the one with the latest term.
    public Optional<LocalMember> leader() {
        var byTerm = new TreeMap<Long, LocalMember>();
        for (LocalMember member : unclaimed()) {
            member.status()
                    .filter(own -> own.getLeader() == own.getHeader().getMemberId())
                    .ifPresent(own -> byTerm.put(own.getRaftTerm(), member));
        }
        return byTerm.reversed().values().stream().findFirst();
    }

    public LocalMember awaitLeader() throws InterruptedException {
        for (var limit = new WaitLimit(LONGEST_ELECTION); ; Thread.sleep(Polling.FAST)) {
            Optional<LocalMember> leader = leader();
            if (leader.isPresent() || limit.isOver()) {
                return leader.orElseThrow(() -> new IllegalStateException("no leader for 60 s"));
            }
        }
    }

    /// Changes the round trip between any two members, also on open connections.
    public void setRoundTrip(Duration roundTrip) {
        if (settings.network() != Network.PROXIED) {
            throw new IllegalStateException("the cluster was started without proxies");
        }
        sharedLink.setDelay(roundTrip.dividedBy(2));
    }

    /// The way of all bytes from one member to another, whichever has opened the connection.
    public Link link(LocalMember from, LocalMember to) {
        return links.computeIfAbsent(List.of(from, to), _ -> new Link());
    }

    /// Replaces a [#link] before the members start. Several pairs may share one, and its limit.
    public void setLink(LocalMember from, LocalMember to, Link link) {
        links.put(List.of(from, to), link);
    }

    /// The firewalls of the connections that the others open to the peer port of a member.
    public List<Link> inbound(LocalMember member) {
        return others(member).stream().map(other -> firewall(other, member)).toList();
    }

    /// The firewalls of the connections that a member opens to the peer ports of the others.
    public List<Link> outbound(LocalMember member) {
        return others(member).stream().map(other -> firewall(member, other)).toList();
    }

    private Link firewall(LocalMember client, LocalMember server) {
        return firewalls.computeIfAbsent(List.of(client, server), _ -> new Link());
    }

    /// The members that no fault affects. There are none while a link is cut or delayed, because it
    /// may be the one to the leader.
    public List<LocalMember> unaffected() {
        return links.values().stream().allMatch(Link::isUndisturbed) ? unclaimed() : List.of();
    }

    /// Whether a majority of the members is unclaimed, and each of these reaches each other one.
    public boolean hasConnectedQuorum() {
        List<LocalMember> all = members();
        List<LocalMember> working = all.stream().filter(member -> !member.isClaimed()).toList();
        return hasClique(working, all.size() / 2 + 1);
    }

    private boolean hasClique(List<LocalMember> candidates, int size) {
        for (int i = 0; i < candidates.size(); i++) {
            LocalMember first = candidates.get(i);
            List<LocalMember> connected =
                    candidates.stream()
                            .skip(i + 1L)
                            .filter(other ->
                                    !link(first, other).isCut() && !link(other, first).isCut())
                            .toList();
            if (hasClique(connected, size - 1)) {
                return true;
            }
        }
        return size == 0;
    }

    /// Time and CPU time until every member responded, at the last start of all.
    public Map<Figure, Double> startFigures() {
        return startFigures;
    }

    /// Where clients connect.
    public Target target() {
        return new Target(clientUrls(), tls);
    }

    public List<URI> clientUrls() {
        return members.stream().map(member -> member.address().clientUrl()).toList();
    }

    /// Free space of the file system with the members' data, in bytes.
    public long freeBytes() throws IOException {
        return Files.getFileStore(directory).getUsableSpace();
    }

    /// Size of all members' files, in bytes.
    public long diskBytes() {
        return DataDirectory.bytes(directory);
    }

    @Override
    public List<Long> processIds() {
        return members.stream().map(LocalServer::pid).toList();
    }

    /// Kills the members of a faulty cluster, because they may be unable to stop.
    @Override
    public void close() {

        if (settings.network() != Network.FAULTY) {
            var running =
                    members.stream()
                            .filter(LocalMember::isAlive)
                            .map(LocalMember::process)
                            .toList();
            running.forEach(ServerProcess::requestStop);
            running.forEach(ServerProcess::close);
        }
        members.forEach(LocalMember::close);
    }
}

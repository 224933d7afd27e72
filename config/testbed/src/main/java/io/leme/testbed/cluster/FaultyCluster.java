package io.leme.testbed.cluster;

import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/// The members of a cluster, and the links between them.
///
/// Peers reach a member through its proxy, which finds out which member has opened a connection. So
/// each direction between two members is a [Link] of its own, without a firewall and without root.
///
/// Thread-safe.
public final class FaultyCluster implements AutoCloseable {

    private final FaultyClusterSettings settings;
    private final Path directory;
    private final String prefix;
    private final List<FaultyMember> members = new CopyOnWriteArrayList<>();
    private final Map<List<FaultyMember>, Link> links = new ConcurrentHashMap<>();
    private final Map<List<FaultyMember>, Link> firewalls = new ConcurrentHashMap<>();
    private final AtomicInteger created = new AtomicInteger();

    private FaultyCluster(FaultyClusterSettings settings, Path directory, String prefix) {
        this.settings = settings;
        this.directory = directory;
        this.prefix = prefix;
    }

    /// Starts the members `m1`, `m2` and so on, and returns when each answers a linearizable read.
    /// Each logs to `NAME.log` in the directory.
    public static FaultyCluster start(FaultyClusterSettings settings, Path directory)
            throws IOException, InterruptedException {
        return start(settings, directory, "m");
    }

    /// @param prefix of the members' names
    public static FaultyCluster start(FaultyClusterSettings settings, Path directory, String prefix)
            throws IOException, InterruptedException {
        return new FaultyCluster(settings, directory, prefix).found(Optional.empty());
    }

    /// Restores the members `r1`, `r2` and so on from a snapshot, and starts them as [#start] does.
    public static FaultyCluster restore(
            FaultyClusterSettings settings, Path directory, Path snapshot)
            throws IOException, InterruptedException {
        return new FaultyCluster(settings, directory, "r").found(Optional.of(snapshot));
    }

    private FaultyCluster found(Optional<Path> snapshot) throws IOException, InterruptedException {
        return Startup.run(closer -> {
            closer.add(this);
            for (int i = 0; i < settings.size(); i++) {
                members.add(create());
            }
            startAll(snapshot);
            return this;
        });
    }

    /// Kills all members, and restores them at their addresses, without a bump of the revision.
    public void restoreInPlace(Path snapshot) throws IOException, InterruptedException {
        for (FaultyMember member : members) {
            member.process().kill();
            DataDirectory.delete(member.dataDirectory());
        }
        startAll(Optional.of(snapshot));
    }

    private void startAll(Optional<Path> snapshot) throws IOException, InterruptedException {
        for (FaultyMember member : members) {
            configure(member, "new");
            if (snapshot.isPresent()) {
                restoreInto(member, snapshot.get());
            }
        }
        for (FaultyMember member : members) {
            member.start();
        }
        for (FaultyMember member : members) {
            member.process()
                    .awaitReady(member.name(), Polling.NORMAL, new MemberCalls(member)::learnId);
        }
    }

    private void restoreInto(FaultyMember member, Path snapshot) throws IOException {
        var command = new ArrayList<>(settings.store().snapshotCommand());
        command.addAll(List.of("restore", snapshot.toString()));
        command.addAll(identityFlags(member));
        SystemCommand.run(command.toArray(String[]::new));
    }

    /// Members differ in their file systems, and every second one has the earlier release.
    private FaultyMember create() throws IOException {
        int number = created.incrementAndGet();
        var member =
                new FaultyMember(
                        settings,
                        directory.resolve(prefix + number),
                        DiskImage.FileSystemType.of(number));
        settings.store().earlier().filter(_ -> number % 2 == 1).ifPresent(member::setProgram);
        member.peerProxy()
                .forwardTo(member.address().peerUrl().getPort(), port -> route(port, member));
        return member;
    }

    private void configure(FaultyMember member, String clusterState) {
        var flags = new ArrayList<>(identityFlags(member));
        flags.addAll(member.address().listenerFlags());
        flags.add("--initial-cluster-state=" + clusterState);
        flags.addAll(settings.flags());
        member.setFlags(flags);
    }

    private List<String> identityFlags(FaultyMember member) {
        List<MemberAddress> all = members.stream().map(FaultyMember::address).toList();
        return member.address().identityFlags(all, member.dataDirectory());
    }

    private Optional<LinkProxy.Route> route(int clientPort, FaultyMember server) {
        LongStream pids = members.stream().mapToLong(FaultyMember::pid);
        long owner = SocketOwner.find(clientPort, server.peerProxy().port(), pids).orElse(0);
        return members.stream()
                .filter(client -> client.pid() == owner)
                .map(client ->
                        new LinkProxy.Route(
                                link(client, server),
                                link(server, client),
                                firewall(client, server)))
                .findFirst();
    }

    /// Prepares a claimed member that will join the present ones. The cluster is not told of it.
    public FaultyMember prepareJoiner() throws IOException {
        FaultyMember joiner = create();
        var _ = joiner.tryClaim();
        members.add(joiner);
        configure(joiner, "existing");
        return joiner;
    }

    /// Ends a member that the cluster has removed.
    public void discard(FaultyMember member) throws IOException {
        members.remove(member);
        member.close();
    }

    public FaultyClusterSettings settings() {
        return settings;
    }

    /// With those that join and leave.
    public List<FaultyMember> members() {
        return List.copyOf(members);
    }

    /// The way of all bytes from one member to another, whichever has opened the connection.
    public Link link(FaultyMember from, FaultyMember to) {
        return links.computeIfAbsent(List.of(from, to), _ -> new Link());
    }

    /// The firewalls of the connections that the others open to the peer port of a member.
    public List<Link> inbound(FaultyMember member) {
        return others(member).stream().map(other -> firewall(other, member)).toList();
    }

    /// The firewalls of the connections that a member opens to the peer ports of the others.
    public List<Link> outbound(FaultyMember member) {
        return others(member).stream().map(other -> firewall(member, other)).toList();
    }

    private Link firewall(FaultyMember client, FaultyMember server) {
        return firewalls.computeIfAbsent(List.of(client, server), _ -> new Link());
    }

    public List<URI> clientUrls() {
        return members.stream().map(member -> member.address().clientUrl()).toList();
    }

    public List<FaultyMember> others(FaultyMember member) {
        return members.stream().filter(other -> !other.equals(member)).toList();
    }

    /// An unclaimed member that reports that it leads.
    public Optional<FaultyMember> leader() {
        return members.stream()
                .filter(member -> !member.isClaimed() && new MemberCalls(member).leads())
                .findFirst();
    }

    /// The members that no fault affects. There are none while a link is cut or delayed, because it
    /// may be the one to the leader.
    public List<FaultyMember> unaffected() {
        return links.values().stream().allMatch(Link::isUndisturbed)
                ? members.stream().filter(member -> !member.isClaimed()).toList()
                : List.of();
    }

    /// Whether a majority of the members is unclaimed, and each of these reaches each other one.
    public boolean hasConnectedQuorum() {
        List<FaultyMember> all = members();
        List<FaultyMember> working = all.stream().filter(member -> !member.isClaimed()).toList();
        return hasClique(working, all.size() / 2 + 1);
    }

    private boolean hasClique(List<FaultyMember> candidates, int size) {
        for (int i = 0; i < candidates.size(); i++) {
            FaultyMember first = candidates.get(i);
            List<FaultyMember> connected =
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

    /// Calls [FaultyMember#supervise] for the members that no fault has claimed.
    ///
    /// @return the end of the log of a member that has exited without a reason
    public Optional<String> supervise() throws IOException {
        for (FaultyMember member : members) {
            if (!member.isClaimed() && !member.supervise()) {
                return Optional.of(member + " has exited:\n" + member.process().logTail());
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        for (FaultyMember member : members) {
            discard(member);
        }
    }
}

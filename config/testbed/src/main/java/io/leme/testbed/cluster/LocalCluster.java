package io.leme.testbed.cluster;

import io.grpc.StatusRuntimeException;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// Cluster of one to five processes of one server program, on loopback, with all data below one
/// directory. If the program has a gateway, that is one more process, and the [#target].
///
/// Any thread may read its state. Only one at a time may start, restart and close members.
public final class LocalCluster implements ProcessGroup, AutoCloseable {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

    private final ServerProgram program;
    private final Path directory;
    private final Optional<ClusterCertificates> certificates;
    private final List<MemberAddress> addresses = new ArrayList<>();
    private final List<LinkProxy> proxies = new ArrayList<>();
    private final Link link = new Link();
    private final List<ServerProcess> members = new CopyOnWriteArrayList<>();
    private volatile Optional<KeysGateway> gateway = Optional.empty();
    private Duration readyAfter = Duration.ZERO;
    private double cpuSecondsUntilReady;

    /// How clients and members are connected.
    public enum Network {
        PLAIN,
        TLS,
        /// TLS, with a proxy in front of each peer port for [#setRoundTrip].
        PROXIED
    }

    private LocalCluster(ServerProgram program, Path directory, Network network) {
        this.program = program;
        this.directory = directory;
        this.certificates =
                network == Network.PLAIN
                        ? Optional.empty()
                        : Optional.of(ClusterCertificates.create(directory.resolve("pki")));
    }

    /// Starts `size` members, and returns when each answers a linearizable read.
    public static LocalCluster start(
            ServerProgram program, int size, Path directory, Network network)
            throws IOException, InterruptedException {
        return Startup.run(closer -> {
            var cluster = closer.add(new LocalCluster(program, directory, network));
            for (MemberAddress free : MemberAddress.free(size)) {
                MemberAddress address = network == Network.PROXIED ? cluster.addProxy(free) : free;
                cluster.addresses.add(network == Network.PLAIN ? address : address.withTls());
            }
            cluster.startAll();
            return cluster;
        });
    }

    private MemberAddress addProxy(MemberAddress member) throws IOException {
        proxies.add(new LinkProxy());
        proxies.getLast().forwardTo(member.peerUrl().getPort(), link);
        return member.behind(proxies.getLast().port());
    }

    /// Changes the round trip between any two members, also on open connections.
    public void setRoundTrip(Duration roundTrip) {
        if (proxies.isEmpty()) {
            throw new IllegalStateException("the cluster was started without proxies");
        }
        link.setDelay(roundTrip.dividedBy(2));
    }

    private void startAll() throws IOException, InterruptedException {
        long start = System.nanoTime();
        for (MemberAddress address : addresses) {
            members.add(startMember(address));
        }
        for (int number = 0; number < size(); number++) {
            awaitReady(number);
        }
        if (program.kind() == ServerProgram.Kind.GATEWAY && gateway.isEmpty()) {
            Path home = directory.resolve("gateway");
            gateway =
                    Optional.of(KeysGateway.start(home, memberTarget(), program.gatewayOptions()));
        }
        readyAfter = Duration.ofNanos(System.nanoTime() - start);
        cpuSecondsUntilReady = cpuSeconds();
    }

    private ServerProcess startMember(MemberAddress self) throws IOException {
        Path libraries = directory.resolve(self.name() + ".lib");
        List<String> command = new ArrayList<>(program.commandWithLibrariesIn(libraries));
        command.addAll(self.identityFlags(addresses, directory.resolve(self.name())));
        command.addAll(self.listenerFlags());
        certificates.ifPresent(files -> command.addAll(files.memberFlags()));
        return ServerProcess.start(command, directory.resolve(self.name() + ".log"));
    }

    /// Kills all members, starts them again with their data, and returns when each of them
    /// responds.
    public void crashAndRestart() throws IOException, InterruptedException {
        members.forEach(ServerProcess::kill);
        members.clear();
        startAll();
    }

    /// Kills one member with SIGKILL, as a crash would.
    public void kill(int number) {
        members.get(number).kill();
    }

    /// Stops one member with SIGTERM, and kills it if it has not exited after ten seconds.
    public void stop(int number) {
        members.get(number).close();
    }

    /// Starts a killed or stopped member with its data, and returns when it responds.
    public void restart(int number) throws IOException, InterruptedException {
        members.set(number, startMember(addresses.get(number)));
        awaitReady(number);
    }

    private void awaitReady(int number) throws IOException, InterruptedException {
        ServerProcess member = members.get(number);
        URI url = addresses.get(number).clientUrl();
        member.awaitReady(program.name(), Polling.FAST, () -> ServerPorts.acceptsConnections(url));
        // Connects only now, because gRPC retries a refused connection after a second.
        try (var connections =
                Connections.open(new Target(List.of(url), memberTarget().tls()), 1)) {
            member.awaitReady(program.name(), Polling.FAST, () -> answersRead(connections));
        }
    }

    static boolean answersRead(Connections member) {
        try {
            return member.revision(READ_TIMEOUT) >= 0;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    /// The time from the start of the first process until every member responded, at the last start
    /// of all.
    public Duration readyAfter() {
        return readyAfter;
    }

    /// CPU time of all members during [#readyAfter].
    public double cpuSecondsUntilReady() {
        return cpuSecondsUntilReady;
    }

    /// The number of members.
    public int size() {
        return members.size();
    }

    public boolean hasGateway() {
        return gateway.isPresent();
    }

    /// Where clients connect.
    public Target target() {
        return gateway.map(KeysGateway::target).orElseGet(this::memberTarget);
    }

    private Target memberTarget() {
        List<URI> urls = addresses.stream().map(MemberAddress::clientUrl).toList();
        return new Target(urls, certificates.map(ClusterCertificates::ofClients));
    }

    /// Free space of the file system with the members' data, in bytes.
    public long freeBytes() throws IOException {
        return Files.getFileStore(directory).getUsableSpace();
    }

    /// Size of all members' files, in bytes.
    public long diskBytes() {
        return DataDirectory.bytes(directory);
    }

    public Path dataDirectory(int number) {
        return directory.resolve(addresses.get(number).name());
    }

    @Override
    public List<Long> processIds() {
        return Stream.concat(
                        members.stream(), gateway.map(each -> each.server().process()).stream())
                .map(ServerProcess::pid)
                .toList();
    }

    @Override
    public void close() {
        gateway.ifPresent(each -> each.server().close());
        members.forEach(ServerProcess::requestStop);
        members.forEach(ServerProcess::close);
        proxies.forEach(LinkProxy::close);
    }
}

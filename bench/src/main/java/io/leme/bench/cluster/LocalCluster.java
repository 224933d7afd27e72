package io.leme.bench.cluster;

import io.leme.bench.load.Connections;
import io.leme.bench.load.Target;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Cluster of one to five processes of one server program, on loopback, with all data below one
/// directory.
///
/// Any thread may read its state. Only one at a time may start, restart and close members.
public final class LocalCluster implements AutoCloseable {
    /// Long enough for a busy machine. A process that has exited is detected at once.
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);

    private static final int READY_CHECK_MILLIS = 5;

    private final ServerProgram program;
    private final List<MemberAddress> addresses;
    private final List<LinkProxy> proxies;
    private final Link link;
    private final Path directory;
    private final Optional<ClusterCertificates> certificates;
    private volatile List<ServerProcess> members = List.of();
    private Duration readyAfter = Duration.ZERO;
    private double cpuSecondsUntilReady;

    private LocalCluster(
            ServerProgram program,
            List<MemberAddress> addresses,
            List<LinkProxy> proxies,
            Link link,
            Path directory,
            boolean tls) {
        this.certificates =
                tls
                        ? Optional.of(ClusterCertificates.create(directory.resolve("pki")))
                        : Optional.empty();
        this.proxies = List.copyOf(proxies);
        this.link = link;
        this.program = program;
        this.addresses = addresses.stream().map(each -> tls ? each.withTls() : each).toList();
        this.directory = directory;
    }

    /// Starts `size` members without TLS, and returns when each answers a linearizable read.
    public static LocalCluster start(ServerProgram program, int size, Path directory)
            throws IOException, InterruptedException {
        return start(program, size, directory, false);
    }

    /// @param tls whether clients and peers use TLS
    public static LocalCluster start(ServerProgram program, int size, Path directory, boolean tls)
            throws IOException, InterruptedException {
        LocalCluster cluster =
                new LocalCluster(
                        program, MemberAddress.free(size), List.of(), new Link(), directory, tls);
        cluster.startAll();
        return cluster;
    }

    /// Like [#start], with a proxy in front of each peer port, for [#setRoundTrip].
    public static LocalCluster startBehindProxies(
            ServerProgram program, int size, Path directory, boolean tls)
            throws IOException, InterruptedException {
        List<LinkProxy> proxies = new ArrayList<>();
        Link link = new Link();
        try {
            // The proxies bind first, because they could else take a port that is meant for a
            // member.
            for (int i = 0; i < size; i++) {
                proxies.add(new LinkProxy());
            }
            List<MemberAddress> addresses = new ArrayList<>();
            for (MemberAddress address : MemberAddress.free(size)) {
                LinkProxy proxy = proxies.get(addresses.size());
                proxy.forwardTo(address.peerUrl().getPort(), link);
                addresses.add(address.behind(proxy.port()));
            }
            LocalCluster cluster =
                    new LocalCluster(program, addresses, proxies, link, directory, tls);
            cluster.startAll();
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException e) {
            proxies.forEach(LinkProxy::close);
            throw e;
        }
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
        List<ServerProcess> started = new ArrayList<>();
        try {
            for (MemberAddress address : addresses) {
                started.add(startMember(address));
            }
            members = List.copyOf(started);
            awaitReady();
            readyAfter = Duration.ofNanos(System.nanoTime() - start);
            cpuSecondsUntilReady = cpuSeconds();
        } catch (IOException | InterruptedException | RuntimeException e) {
            started.forEach(ServerProcess::close);
            throw e;
        }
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
        for (ServerProcess member : members) {
            member.kill();
        }
        startAll();
    }

    /// Kills one member with SIGKILL, as a crash would.
    public void kill(int number) throws InterruptedException {
        members.get(number).kill();
    }

    /// Stops one member with SIGTERM, and kills it if it has not exited after ten seconds.
    public void stop(int number) {
        members.get(number).close();
    }

    /// Starts a killed or stopped member with its data, and returns when it responds.
    public void restart(int number) throws IOException, InterruptedException {
        ServerProcess started = startMember(addresses.get(number));
        List<ServerProcess> now = new ArrayList<>(members);
        now.set(number, started);
        members = List.copyOf(now);
        awaitReady(number, System.nanoTime() + READY_TIMEOUT.toNanos());
    }

    private void awaitReady() throws InterruptedException {
        long deadline = System.nanoTime() + READY_TIMEOUT.toNanos();
        for (int number = 0; number < members.size(); number++) {
            awaitReady(number, deadline);
        }
    }

    private void awaitReady(int number, long deadline) throws InterruptedException {
        ServerProcess member = members.get(number);
        URI url = addresses.get(number).clientUrl();
        awaitUntil(deadline, member, () -> ReadinessProbe.acceptsConnections(url));
        // Connects only now, because gRPC retries a refused connection after a second.
        Target target = new Target(List.of(url), target().tls());
        try (Connections connections = Connections.open(target, 1)) {
            ReadinessProbe readiness = new ReadinessProbe(connections.get(0));
            awaitUntil(deadline, member, readiness::answersRead);
        }
    }

    private void awaitUntil(long deadline, ServerProcess member, BooleanSupplier ready)
            throws InterruptedException {
        while (!ready.getAsBoolean()) {
            if (!member.isAlive() || System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        program.name() + " did not get ready:\n" + member.logTail());
            }
            Thread.sleep(READY_CHECK_MILLIS);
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

    public Target target() {
        List<URI> urls = addresses.stream().map(MemberAddress::clientUrl).toList();
        return new Target(urls, certificates.map(ClusterCertificates::ofClients));
    }

    /// Free space of the file system with the members' data, in bytes.
    public long freeBytes() throws IOException {
        return Files.getFileStore(directory).getUsableSpace();
    }

    /// Size of all members' files, in bytes.
    public long diskBytes() throws IOException {
        return DataDirectory.bytes(directory);
    }

    public Path dataDirectory(int number) {
        return directory.resolve(addresses.get(number).name());
    }

    public List<Long> processIds() {
        return members.stream().map(ServerProcess::pid).toList();
    }

    /// CPU time of all members since they started.
    public double cpuSeconds() {
        return ProcessUsage.cpuSeconds(processIds());
    }

    /// Resident memory of the member that uses the most, in bytes.
    public long largestResidentBytes() {
        return members.stream().mapToLong(member -> member.usage().residentBytes()).max().orElse(0);
    }

    @Override
    public void close() {
        members.forEach(ServerProcess::requestStop);
        members.forEach(ServerProcess::close);
        proxies.forEach(LinkProxy::close);
    }
}

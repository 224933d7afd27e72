package io.leme.launcher.cli;

import io.leme.common.file.DurableFiles;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.PortCheck;
import io.leme.store.storage.files.LogDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The member processes of `leme up --members`. The first has the configured ports, and the others
/// take free ones in steps of 100. Peer ports are saved, because the members know each other by
/// them.
final class LocalMembers implements AutoCloseable {
    private static final String PEER_PORTS = "peer-ports";
    private static final String LOOPBACK = "127.0.0.1";
    private static final int STEP = 100;
    private static final int MAX_ATTEMPTS = 100;

    /// Stands in for port 0. Linux takes no ports for outgoing connections from this range.
    private static final int ANY_FROM = 10_000;

    private static final int ANY_TO = 20_000;

    private final List<MemberProcess> members = new ArrayList<>();
    private final List<String> clientUrls = new ArrayList<>();
    private final Set<Integer> taken = new HashSet<>();

    /// The number of members that the flags and the data directory agree on.
    static int count(UpSettings settings) throws IOException {
        UpDataDirectory data = settings.data();
        int stored = Files.exists(data.store()) ? 1 : savedPorts(data).size();
        int wanted =
                settings.machine()
                        .members()
                        .orElse(
                                settings.from().isPresent() || settings.follows()
                                        ? 1
                                        : Math.max(1, stored));
        if (stored != 0 && stored != wanted) {
            throw new StartupException(
                    "%s has a store of %s, not %d; name another --data-dir"
                            .formatted(
                                    data.root(),
                                    stored == 1 ? "1 member" : stored + " members",
                                    wanted));
        }
        return wanted;
    }

    /// Whether a majority has its data. The others could otherwise elect an empty member.
    static boolean existIn(UpDataDirectory data) throws IOException {
        int count = savedPorts(data).size();
        return IntStream.range(0, count)
                        .mapToObj(i -> data.members().resolve(name(i)))
                        .filter(EmbeddedStore::existsIn)
                        .filter(member -> Files.exists(LogDirectory.in(member)))
                        .count()
                > count / 2;
    }

    /// Waits for the members of a killed run, which keep their ports while they stop.
    static void awaitOrphans(UpDataDirectory data) throws IOException {
        int count = savedPorts(data).size();
        for (int i = 0; i < count; i++) {
            MemberProcess.endOfOrphan(name(i), data.members()).join();
        }
    }

    private static List<Integer> savedPorts(UpDataDirectory data) throws IOException {
        Path file = data.members().resolve(PEER_PORTS);
        try {
            return Files.notExists(file) && Files.notExists(data.members().resolve("m1"))
                    ? List.of()
                    : Files.readAllLines(file).stream().map(Integer::valueOf).toList();
        } catch (NumberFormatException | NoSuchFileException e) {
            throw new IOException(file + " must have each member's peer port on a line", e);
        }
    }

    LocalMembers(UpSettings settings, int count) throws IOException {
        Path folder = settings.data().members();
        Collections.addAll(
                taken, settings.gateway().port(), settings.clientPort(), settings.peerPort());
        List<Integer> peerPorts = savedPorts(settings.data());
        if (peerPorts.isEmpty()) {
            peerPorts = ports(LOOPBACK, settings.peerPort(), count);
            DurableFiles.createPrivate(folder);
            DurableFiles.writePublic(
                    folder.resolve(PEER_PORTS),
                    peerPorts.stream().map(port -> port + "\n").collect(Collectors.joining()));
        }
        taken.addAll(peerPorts);
        List<Integer> clientPorts = ports(settings.host(), settings.clientPort(), count);
        List<String> peerUrls =
                peerPorts.stream().map(port -> MemberFlags.listenUrl(LOOPBACK, port)).toList();
        String cluster =
                IntStream.range(0, count)
                        .mapToObj(i -> name(i) + "=" + peerUrls.get(i))
                        .collect(Collectors.joining(","));
        for (int i = 0; i < count; i++) {
            List<String> flags = MemberFlags.of(settings);
            Collections.addAll(
                    flags,
                    "--name=" + name(i),
                    "--data-dir=" + folder.resolve(name(i)),
                    "--listen-client-urls="
                            + MemberFlags.listenUrl(settings.host(), clientPorts.get(i)),
                    "--advertise-client-urls=" + settings.advertisedUrl(clientPorts.get(i)),
                    "--listen-peer-urls=" + peerUrls.get(i),
                    "--initial-advertise-peer-urls=" + peerUrls.get(i),
                    "--initial-cluster=" + cluster);
            members.add(new MemberProcess(name(i), folder, flags));
            clientUrls.add(settings.localUrl(clientPorts.get(i)));
        }
    }

    private static String name(int index) {
        return "m" + (index + 1);
    }

    private List<Integer> ports(String host, int configured, int count) {
        List<Integer> ports = new ArrayList<>(configured == 0 ? List.of() : List.of(configured));
        int first = configured == 0 ? new SecureRandom().nextInt(ANY_FROM, ANY_TO) : configured;
        for (int i = 1; ports.size() < count; i++) {
            if (i > MAX_ATTEMPTS) {
                throw new StartupException("--members: too few ports above " + first + " are free");
            }
            int port = first + i * STEP;
            if (taken.add(port) && PortCheck.isFree(host, port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    List<String> clientUrls() {
        return List.copyOf(clientUrls);
    }

    /// Returns when each member serves or has failed, and a majority serves.
    void start() throws InterruptedException {
        BlockingQueue<Optional<String>> outcomes = new ArrayBlockingQueue<>(members.size());
        for (MemberProcess member : members) {
            var _ = member.firstStart().thenAccept(outcomes::add);
            member.start();
        }
        int failures = 0;
        for (int i = 0; i < members.size(); i++) {
            Optional<String> failure = outcomes.take();
            if (failure.isPresent() && ++failures > members.size() / 2) {
                throw new StartupException(failure.get());
            }
        }
    }

    @Override
    public void close() {
        members.stream().map(MemberProcess::stop).toList().forEach(CompletableFuture::join);
    }
}

package io.leme.bench.verify.gateway;

import io.leme.bench.cluster.Link;
import io.leme.bench.cluster.LinkProxy;
import io.leme.bench.cluster.ServerPorts;
import io.leme.bench.cluster.ServerProcess;
import io.leme.bench.load.Polling;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A gateway process over all its starts, which reaches each member over a link of its own.
///
/// A fault *claims* the gateway while it keeps it from working. Used by one thread.
final class FaultyGateway implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final String KEYS = "pki";

    private final Path home;
    private final URI url;
    private final List<String> command;
    private final List<LinkProxy> proxies = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private @Nullable ServerProcess process;
    private boolean claimed;

    /// @param home its data directory, which has its name
    /// @param program the command without the flags for the store, the port and the data
    FaultyGateway(Path home, List<String> program, List<URI> members) throws IOException {
        this.home = home;
        for (URI member : members) {
            proxies.add(new LinkProxy());
            links.add(new Link());
            proxies.getLast().forwardTo(member.getPort(), links.getLast());
        }
        this.url = URI.create("https://127.0.0.1:" + ServerPorts.next());
        this.command = new ArrayList<>(program);
        command.add(
                proxies.stream()
                        .map(each -> "http://127.0.0.1:" + each.port())
                        .collect(Collectors.joining(",", "--etcd-servers=", "")));
        command.addAll(List.of("--secure-port=" + url.getPort(), "--data-dir=" + home));
    }

    URI url() {
        return url;
    }

    /// One for each member, in their order.
    List<Link> links() {
        return List.copyOf(links);
    }

    /// Closes its connections to the store.
    void closeConnections() {
        proxies.forEach(LinkProxy::closeConnections);
    }

    /// Returns before the gateway is ready.
    void start() throws IOException {
        Files.deleteIfExists(kubeconfig());
        process = ServerProcess.start(command, Path.of(home + ".log"));
    }

    /// The process of the latest start.
    ServerProcess process() {
        return Objects.requireNonNull(process);
    }

    /// Its keys are made by then.
    boolean isListening() {
        try (var _ = new Socket(url.getHost(), url.getPort())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Whether the latest process has become ready, which is when it writes its kubeconfig.
    boolean hasStarted() {
        return Files.exists(kubeconfig());
    }

    private Path kubeconfig() {
        return home.resolve("kubeconfig");
    }

    /// @throws IOException if the process ends before the condition holds, or takes minutes
    void await(Predicate<FaultyGateway> condition) throws IOException, InterruptedException {
        Polling.until(START_TIMEOUT, () -> !process().isAlive() || condition.test(this));
        if (!condition.test(this)) {
            throw new IOException(this + " did not get ready:\n" + process().logTail());
        }
    }

    Path authority() {
        return home.resolve(KEYS).resolve("ca.crt");
    }

    /// Gateways of one store have the same keys.
    void copyKeysOf(FaultyGateway first) throws IOException {
        Files.createDirectories(home);
        try (Stream<Path> files = Files.walk(first.home.resolve(KEYS))) {
            for (Path file : files.toList()) {
                Files.copy(file, home.resolve(first.home.relativize(file)));
            }
        }
    }

    boolean isClaimed() {
        return claimed;
    }

    void setClaimed(boolean claimed) {
        this.claimed = claimed;
    }

    @Override
    public void close() {
        if (process != null && process.isAlive()) {
            ProcessHandle.of(process.pid())
                    .ifPresent(running -> {
                        running.destroyForcibly();
                        running.onExit().join();
                    });
        }
        proxies.forEach(LinkProxy::close);
    }

    @Override
    public String toString() {
        return home.getFileName().toString();
    }
}

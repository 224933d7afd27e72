package io.leme.store.server.discovery;

import io.leme.store.rpc.discovery.DiscoveryRegistry;
import io.leme.store.rpc.discovery.DiscoveryRegistry.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Registers a member in a discovery service, and polls until the cluster is complete.
final class Registration {
    private static final Logger LOG = LoggerFactory.getLogger(Registration.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /// An unchanged state is logged again after this many polls.
    private static final int POLLS_PER_LINE = 20;

    private final DiscoveryRegistry registry;
    private final Consumer<Duration> pause;
    private String state = "";
    private int repetitions;

    Registration(DiscoveryRegistry registry, Consumer<Duration> pause) {
        this.registry = registry;
        this.pause = pause;
    }

    /// Returns the initial members in the syntax of `--initial-cluster`.
    String join(String memberId, String peerUrls) {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                Optional<String> cluster = poll(memberId, peerUrls);
                if (cluster.isPresent()) {
                    return cluster.get();
                }
            } catch (IOException failure) {
                report("waiting for the discovery service: " + failure.getMessage());
            }
            pause.accept(POLL_INTERVAL);
        }
        throw Discovery.problem("interrupted");
    }

    private Optional<String> poll(String memberId, String peerUrls) throws IOException {
        int size = size();
        List<Entry> founders = earliest(size);
        if (founders.size() < size && !has(founders, memberId)) {
            registry.register(memberId, peerUrls);
            founders = earliest(size);
        }
        if (founders.size() < size) {
            report(
                    "waiting for members: %d of %d have registered"
                            .formatted(founders.size(), size));
            return Optional.empty();
        }
        if (!has(founders, memberId)) {
            throw Discovery.problem(
                    "cluster is full: add this member with `etcdctl member add`, and start it"
                            + " with --initial-cluster");
        }
        return Optional.of(founders.stream().map(Entry::peerUrls).collect(Collectors.joining(",")));
    }

    private int size() throws IOException {
        String size =
                registry.size()
                        .orElseThrow(
                                () -> Discovery.problem("size key not found: the token is unknown"))
                        .strip();
        if (!size.matches("0*[1-9]\\d{0,8}")) {
            throw Discovery.problem("size key is bad: '" + size + "'");
        }
        return Integer.parseInt(size);
    }

    private List<Entry> earliest(int count) throws IOException {
        return registry.entries().stream()
                .filter(entry -> entry.peerUrls().contains("="))
                .sorted(Comparator.comparingLong(Entry::order))
                .limit(count)
                .toList();
    }

    private static boolean has(List<Entry> entries, String memberId) {
        return entries.stream().anyMatch(entry -> entry.memberId().equals(memberId));
    }

    private void report(String now) {
        repetitions = now.equals(state) ? repetitions + 1 : 0;
        state = now;
        if (repetitions % POLLS_PER_LINE == 0) {
            LOG.info("{}", now);
        }
    }
}

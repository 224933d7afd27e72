package io.leme.gateway.storage.etcd;

import io.leme.client.config.Endpoint;
import io.leme.client.maintenance.Maintenance;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides whether progress requests are reliable. Like kube-apiserver, it trusts etcd from 3.4.31
/// and 3.5.13.
///
/// Before 3.4.25 and 3.5.8, etcd can reply with a revision whose events it has not sent yet, and a
/// cache that relied on it would present stale lists as current. The versions between defer the
/// reply for a watcher that is catching up until its next event, and ignore further requests
/// meanwhile. If no event comes, each consistent list waits 3 s for the cache in vain.
///
/// Threads: any. Each member is asked for its version at most every 5 s, until it has answered.
/// Only the first caller waits for that, and briefly, because a silent member would hold up lists.
final class ProgressSupport {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressSupport.class);
    private static final Duration QUERY_INTERVAL = Duration.ofSeconds(5);

    static final Duration FIRST_WAIT = Duration.ofSeconds(1);

    private final Duration firstWait;
    private final LongSupplier nanoTime;
    private final Maintenance maintenance;
    private final Map<Endpoint, Boolean> known = new ConcurrentHashMap<>();
    private final ReentrantLock lock = new ReentrantLock();
    private long nextQueryNanos;
    private boolean queried;

    /// Whether a member is at 3.7 or later. The others are then at 3.6 at least, so one that is
    /// lost does not have to answer.
    private volatile boolean recentCluster;

    ProgressSupport(Maintenance maintenance, LongSupplier nanoTime, Duration firstWait) {
        this.firstWait = firstWait;
        this.nanoTime = nanoTime;
        this.maintenance = maintenance;
        this.nextQueryNanos = nanoTime.getAsLong();
    }

    /// Whether all members are known to send correct progress.
    boolean isReliable() {
        if (!recentCluster && known.size() < maintenance.endpoints().size()) {
            queryVersions();
        }
        return (recentCluster || known.size() == maintenance.endpoints().size())
                && !known.containsValue(false);
    }

    /// @param version such as `3.5.13`; an unreadable version counts as unreliable
    static boolean isReliableVersion(String version) {
        String[] parts = version.split("[.+-]", -1);
        if (parts.length < 3) {
            return false;
        }

        try {
            int major = Integer.parseInt(parts[0]);
            int minor = Integer.parseInt(parts[1]);
            int patch = Integer.parseInt(parts[2]);
            return switch (minor) {
                case 0, 1, 2, 3 -> major > 3;
                case 4 -> major > 3 || patch >= 31;
                case 5 -> major > 3 || patch >= 13;
                default -> major >= 3;
            };
        } catch (NumberFormatException notANumber) {
            return false;
        }
    }

    private void queryVersions() {
        if (!lock.tryLock()) {
            return;
        }

        try {
            if (nanoTime.getAsLong() - nextQueryNanos >= 0) {
                nextQueryNanos = nanoTime.getAsLong() + QUERY_INTERVAL.toNanos();
                var answers =
                        CompletableFuture.allOf(
                                maintenance.endpoints().stream()
                                        .filter(each -> !known.containsKey(each))
                                        .map(this::queryVersion)
                                        .toArray(CompletableFuture<?>[]::new));
                if (!queried) {
                    queried = true;
                    answers.completeOnTimeout(null, firstWait.toMillis(), TimeUnit.MILLISECONDS)
                            .join();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private CompletableFuture<Void> queryVersion(Endpoint endpoint) {
        return maintenance
                .statusAsync(endpoint)
                .thenAccept(status -> record(endpoint, status.version()))
                .exceptionally(unreachable -> {
                    LOG.debug(
                            "{} did not report its version: {}",
                            endpoint,
                            unreachable.getMessage());
                    return null;
                });
    }

    private void record(Endpoint endpoint, String version) {
        known.put(endpoint, isReliableVersion(version));
        if (version.matches("3\\.([7-9]|\\d\\d)\\..*")) {
            recentCluster = true;
        }
        if (!isReliableVersion(version)) {
            LOG.info(
                    "{} is version {}, with unreliable watch progress: lists bypass the cache.",
                    endpoint,
                    version);
        }
    }
}

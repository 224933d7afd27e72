package io.leme.store.follow;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.leme.store.command.Alarm;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.config.FollowSettings;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The steady state of a session. The caller's thread copies events, a second one polls the source
/// and carries out a promotion, and a third compares the hashes. A failure of one ends all three.
final class EventCopier {
    private static final Logger LOG = LoggerFactory.getLogger(EventCopier.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /// How long events wait for the comparison after a reconnection. That of a large store ends in
    /// the background, because clients of the follower wait too.
    private static final Duration HASH_WAIT = Duration.ofSeconds(2);

    /// How long the watch may lack a revision that the source has, or a hash may block the source.
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    private final Replica replica;
    private final SourceMember source;
    private final SpillQueue responses;
    private final long session;
    private final LeaderLoop loop;
    private final KeyComparison comparison;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(
                    Thread.ofPlatform().daemon().name("follow-session").factory());
    private volatile boolean hashing;
    private volatile long activeNanos;

    EventCopier(
            Replica replica,
            SourceMember source,
            SourceWatch watch,
            long session,
            LeaderLoop loop) {
        this.replica = replica;
        this.source = source;
        this.responses = watch.responses;
        this.session = session;
        this.loop = loop;
        this.comparison = new KeyComparison(replica, source);
        this.activeNanos = replica.nanos();
    }

    /// @param verified runs when the hashes have shown that the source has the same history
    void resume(Runnable verified) throws IOException {
        long revision = replica.revision();
        run(
                () -> {
                    compareHashes(revision);
                    verified.run();
                },
                HASH_WAIT);
    }

    void afterSnapshot() throws IOException {
        run(this::compareOrAlarm, Duration.ZERO);
    }

    private void run(Runnable firstComparison, Duration wait) throws IOException {
        try {
            CompletableFuture<?> compared = start(firstComparison);
            if (Waits.endsWithin(compared, wait)) {
                Waits.result(compared);
            }
            LOG.info("following {} from revision {}", source.endpoint(), replica.revision());
            loop.following();
            var _ = compared.thenCompose(_ -> start(this::compareRegularly));
            var _ = start(this::poll);
            copyEvents();
        } catch (CancellationException ended) {
            LOG.debug("the session has ended");
        } finally {
            threads.shutdownNow();
        }
    }

    private CompletableFuture<?> start(Runnable task) {
        return CompletableFuture.runAsync(task, threads)
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        Throwable cause = StoreErrorException.causeOf(failure);
                        responses.end(
                                cause instanceof RuntimeException known
                                        ? known
                                        : new IllegalStateException(cause));
                    }
                });
    }

    private void copyEvents() throws IOException {
        var batcher =
                new EventBatcher(
                        replica.revision() + 1,
                        replica.parts.state().follow().nextSub(),
                        this::copy);
        while (true) {
            batcher.add(responses.take());
            if (responses.isEmpty()) {
                batcher.flush();
            }
        }
    }

    private void copy(FollowChange.Events events) {
        try {
            Waits.result(replica.copy(session, events));
            activeNanos = replica.nanos();
        } catch (StoreErrorException refused) {
            if (refused.error() == StoreError.CORRUPT) {
                throw new FollowException.Diverged(
                        "the events of the source do not continue revision " + replica.revision());
            }
            throw refused;
        }
    }

    private void poll() {
        var metadata = new MetadataPoller(replica, source, session);
        while (isCurrent()) {
            FollowState state = replica.state();
            if (state.phase() == Phase.PROMOTING && state.session() == session) {
                new Switchover(replica, source, metadata, threads).run(state);
            } else {
                pollOnce(metadata);
            }
            replica.changes.until(
                    () -> !isCurrent() || replica.state().phase() == Phase.PROMOTING,
                    POLL_INTERVAL);
        }
        responses.end(new CancellationException());
    }

    private boolean isCurrent() {
        FollowState state = replica.state();
        return state.isFollower()
                && state.session() == session
                && replica.parts.leadership().isLeader();
    }

    private void pollOnce(MetadataPoller metadata) {
        loop.requireNoAlarm();
        try {
            if (source.header().getRevision() <= replica.revision()) {
                activeNanos = replica.nanos();
            }
            if (replica.settings.mode() != FollowSettings.Mode.VIEW) {
                metadata.copyUsers(source.authStatus());
            }
            metadata.copyLeases();
            // A compaction would spoil a comparison that is under way.
            if (!hashing) {
                metadata.compact(loop.compactionLimit());
            }
        } catch (StatusRuntimeException failure) {
            if (!hashing || failure.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED) {
                throw failure;
            }
        }
        if (replica.since(activeNanos).compareTo(MAX_SILENCE) > 0) {
            throw new FollowException("the watch has fallen silent");
        }
    }

    private void compareRegularly() {
        while (true) {
            Waits.pause(replica.settings.checkInterval());
            compareOrAlarm();
        }
    }

    /// Takes no new snapshot, because the source may be the one that is damaged.
    private void compareOrAlarm() {
        try {
            compareHashes(0);
        } catch (FollowException.Diverged different) {
            if (isCurrent()) {
                LOG.error("{}; raising a CORRUPT alarm", different.getMessage());
                var alarm = new Alarm(replica.parts.leadership().self(), Alarm.Kind.CORRUPT);
                Waits.result(replica.parts.proposer().propose(new SwitchAlarm(alarm, true)));
            }
            throw new CancellationException();
        }
    }

    private void compareHashes(long revision) {
        hashing = true;
        try {
            LOG.info(
                    "the keys equal those of the source at revision {}",
                    comparison.compareHashes(revision));
            loop.comparisons.increment();
        } finally {
            hashing = false;
        }
    }
}

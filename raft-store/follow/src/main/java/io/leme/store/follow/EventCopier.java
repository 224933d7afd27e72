package io.leme.store.follow;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.command.SourceNotes;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.history.ChangesResponse;
import io.leme.wire.history.HistoryGrpc;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// The steady state of a session. The caller's thread copies events, a second one polls the source
/// and carries out a promotion, and a third compares the hashes. A failure of one ends all three.
final class EventCopier {
    private static final Logger LOG = LoggerFactory.getLogger(EventCopier.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /// How long the watch may lack a revision that the source has, or a hash may block the source.
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    private final Replica replica;
    private final SourceMember source;
    private final SpillQueue responses;
    private final long session;
    private final LeaderLoop loop;
    private final KeyComparison comparison;
    private final SourceIdentity identity;
    private final MetadataPoller metadata;
    private final ExecutorService threads;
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
        this.threads = replica.newThreads("follow-session");
        this.loop = loop;
        this.identity = new SourceIdentity(replica);
        this.comparison = new KeyComparison(replica, source);
        this.metadata = new MetadataPoller(replica, source, session);
        this.activeNanos = replica.nanos();
    }

    /// Checks a source that may have been replaced since the last session, before any event is
    /// copied. Without a reason for doubt, a large one is hashed only at the usual interval.
    void verify() {
        identity.requireLatestEvents(source);
        boolean inDoubt = replica.state().hasDiverged() || replica.notes().otherHistory();
        if (inDoubt) {
            // Before the costly steps, whose pauses would delay the right source when it returns.
            metadata.requireNoOlderUsers(source.authStatus());
        }
        if (replica.parts.state().isComplete()) {
            CostlyStep step = loop.steps().comparison();
            if (inDoubt || (step.isDue() && comparison.isQuick())) {
                step.run(() -> compareHashes(replica.revision()));
            }
        }
        // A watch that has ended may have queued the events of another cluster.
        responses.requireOpen();
        // No new key may arrive under old permissions.
        CostlyStep users = loop.steps().users();
        users.run(metadata::copyUsers);
        users.reset();
    }

    /// Returns when this member no longer leads a standby, or needs a new watch.
    void run() throws IOException {
        LOG.info("following {} from revision {}", source.endpoint(), replica.revision());
        loop.following();
        try {
            start(this::compareRegularly);
            start(this::poll);
            copyEvents();
        } catch (CancellationException ended) {
            LOG.debug("the session has ended");
        } finally {
            threads.shutdownNow();
        }
    }

    private void start(Runnable task) {
        var _ =
                CompletableFuture.runAsync(task, threads)
                        .whenComplete((_, failure) -> {
                            Throwable cause =
                                    failure == null
                                            ? new CancellationException()
                                            : StoreErrorException.causeOf(failure);
                            responses.end(
                                    cause instanceof RuntimeException known
                                            ? known
                                            : new IllegalStateException(cause));
                        });
    }

    private void copyEvents() throws IOException {
        EventBatcher batcher = newBatcher();
        WatchResponse response = responses.take();
        while (response.getCompactRevision() == 0) {
            batcher.add(response);
            if (responses.isEmpty()) {
                batcher.flush();
            }
            response = responses.take();
        }
        batcher.flush();
        new PagedRevisions(this::readChanges)
                .copy(replica.revision() + 1, response.getCompactRevision() - 1, newBatcher());
    }

    private EventBatcher newBatcher() {
        return new EventBatcher(
                replica.revision() + 1, replica.parts.state().follow().nextSub(), this::copy);
    }

    private ChangesResponse readChanges(ChangesRequest request) {
        ChangesResponse page = source.read(HistoryGrpc.getChangesMethod(), request);
        // The open stream of the watch shows that the same member has answered.
        responses.requireOpen();
        return page;
    }

    private void copy(FollowChange.Events events) {
        try {
            metadata.noteLeases(events);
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
        while (isCurrent()) {
            FollowState state = replica.state();
            if (state.phase() == Phase.PROMOTING && state.session() == session) {
                requireSameSource();
                new Switchover(replica, source, metadata, threads).run(state);
            } else {
                pollOnce();
            }
            replica.changes.until(
                    () -> !isCurrent() || replica.state().phase() == Phase.PROMOTING,
                    POLL_INTERVAL);
        }
    }

    private boolean isCurrent() {
        FollowState state = replica.state();
        return state.isFollower() && state.session() == session && loop.leads();
    }

    private void pollOnce() {
        loop.requireNoAlarm();
        try {
            SourceNotes.Sighting sighting = requireSameSource();
            identity.remember(sighting);
            if (sighting.revision() <= replica.revision()) {
                activeNanos = replica.nanos();
            }
            metadata.copyUsers();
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

    /// A proxy keeps the watch open while the cluster behind it is replaced.
    private SourceNotes.Sighting requireSameSource() {
        Replica.Applied before = replica.applied();
        SourceNotes.Sighting now = identity.sight(source);
        if (now.clusterId() != before.state().source().clusterId()
                || now.revision() < before.revision()
                || identity.isBeforeLast(now)) {
            throw new FollowException("the source has changed behind its connection");
        }
        responses.requireOpen();
        return now;
    }

    private void compareRegularly() {
        while (!threads.isShutdown()) {
            replica.pause(loop.untilComparison());
            if (replica.entries.until(
                    () ->
                            !responses.hasSpilled()
                                    && replica.parts.state().isComplete()
                                    && replica.state().phase() == Phase.FOLLOWING,
                    POLL_INTERVAL)) {
                try {
                    compareHashes(0);
                } catch (FollowException.Diverged different) {
                    requireSameSource();
                    throw new FollowException.Damaged(FollowException.describe(different));
                } catch (StatusRuntimeException | StoreErrorException failure) {
                    // Ending the session would drop the events that wait to be copied.
                    LOG.atLevel(threads.isShutdown() ? Level.DEBUG : Level.WARN)
                            .log(
                                    "the keys were not compared: {}",
                                    FollowException.describe(failure));
                }
            }
        }
    }

    private void compareHashes(long revision) {
        hashing = true;
        loop.comparing();
        try {
            LOG.info(
                    "the keys equal those of the source at revision {}",
                    comparison.compareHashes(revision));
            loop.comparisons.increment();
        } catch (FollowException.Diverged different) {
            if (isCurrent()) {
                throw different;
            }
            throw new StoreErrorException(StoreError.FOLLOW_CONFLICT);
        } finally {
            hashing = false;
        }
    }
}

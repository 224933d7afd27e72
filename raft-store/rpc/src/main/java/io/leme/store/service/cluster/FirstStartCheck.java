package io.leme.store.service.cluster;

import io.leme.store.consensus.Membership;
import io.leme.store.consensus.Membership.Peer;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.Voter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds out whether a member that has started without data has run before, by asking the others
/// until one knows of an earlier start, or a quorum knows of none ([Voter]).
public final class FirstStartCheck {
    private static final Logger LOG = LoggerFactory.getLogger(FirstStartCheck.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final long self;
    private final Voter voter;
    private final Membership membership;
    private final PeerCalls peers;
    private final ScheduledExecutorService disk;
    private final Set<Long> denying = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> known = new CompletableFuture<>();
    private volatile boolean ranBefore;

    /// @param disk runs what may block; the check ends with it
    public FirstStartCheck(
            long self,
            Voter voter,
            Membership membership,
            PeerCalls peers,
            ScheduledExecutorService disk) {
        this.self = self;
        this.voter = voter;
        this.membership = membership;
        this.peers = peers;
        this.disk = disk;
    }

    public void start() {
        if (voter.history() == Voter.History.UNKNOWN) {
            askAll();
        } else {
            known.complete(null);
        }
    }

    /// Completes when the history is known. The member must not publish itself before, because the
    /// others would report that as an earlier start.
    public CompletableFuture<Void> known() {
        return known.copy();
    }

    /// Waits for all of them, because the slowest may be the one that knows.
    private void askAll() {
        CompletableFuture<?>[] answers =
                membership.current().stream()
                        .map(Peer::id)
                        .filter(id -> id != self && !denying.contains(id))
                        .map(this::ask)
                        .toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(answers).whenCompleteAsync((_, _) -> decide(), disk);
    }

    private CompletableFuture<Void> ask(long member) {
        return peers.call(member, ClusterDescription.DESCRIBE, new byte[0], TIMEOUT)
                .thenAccept(reply -> {
                    if (ClusterDescription.decode(reply).started().contains(self)) {
                        ranBefore = true;
                    } else {
                        denying.add(member);
                    }
                });
    }

    private void decide() {
        Duration pause = PAUSE;
        try {
            if (ranBefore) {
                voter.ranBefore();
                LOG.warn(
                        "this member has run before and lost its data: it withholds its vote"
                                + " until a leader has refilled it");
            } else if (isDeniedByQuorum()) {
                voter.neverRan();
            }
        } catch (UncheckedIOException failure) {
            LOG.error("cannot save whether this member has run before: {}", failure.getMessage());
            pause = TIMEOUT;
        }
        if (voter.history() == Voter.History.UNKNOWN) {
            var _ = disk.schedule(this::askAll, pause.toMillis(), TimeUnit.MILLISECONDS);
        } else {
            known.complete(null);
        }
    }

    /// False while a joining member has no configuration yet.
    private boolean isDeniedByQuorum() {
        List<Long> voters =
                membership.current().stream()
                        .filter(peer -> !peer.learner())
                        .map(Peer::id)
                        .toList();
        return 2 * voters.stream().filter(id -> id == self || denying.contains(id)).count()
                > voters.size();
    }
}

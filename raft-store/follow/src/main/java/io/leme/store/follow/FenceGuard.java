package io.leme.store.follow;

import io.leme.store.command.Fence;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.error.StoreErrorException;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.StatusResponse;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks after this cluster's fence at all known URLs of the source. It removes that of an aborted
/// attempt, and reports when that of a promotion is lost. It never fences again, because an
/// operator may have gone back to the source on purpose. Thread-safe.
final class FenceGuard implements Runnable {
    static final String MAY_BE_FENCED =
            "the source may stay fenced, and refuse all writes, until the standby reaches it"
                    + " again or 'etcdctl alarm disarm' is run there";

    private static final Logger LOG = LoggerFactory.getLogger(FenceGuard.class);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final Replica replica;
    private final SourceIdentity identity;
    private volatile Optional<String> secondWriter = Optional.empty();

    FenceGuard(Replica replica) {
        this.replica = replica;
        this.identity = new SourceIdentity(replica);
    }

    @Override
    public void run() {
        var pause = new RetryPause(replica.parts.ticker(), SHORTEST_PAUSE, LONGEST_PAUSE);
        while (!Thread.currentThread().isInterrupted()) {
            FollowState before = replica.state();
            try {
                removeAborted();
                findSecondWriter();
                removeCopies();
            } catch (FollowException | StoreErrorException failure) {
                LOG.debug("the fence was not checked: {}", failure.getMessage());
            }
            if (replica.changes.until(() -> !replica.state().isSameStep(before), pause.next())) {
                pause.reset();
            }
        }
    }

    boolean mayBeFenced() {
        return mayBeFenced(replica.state());
    }

    private boolean mayBeFenced(FollowState state) {
        return state.phase() == Phase.FOLLOWING
                && !state.fence().isInitial()
                && !replica.notes().removedFence().covers(state.fence().alarm());
    }

    /// The state here may be outdated, which is safe: an attempt that has ended never begins again.
    void removeAborted() {
        FollowState state = replica.state();
        Fence fence = state.fence();
        if (mayBeFenced(state)
                && !replica.askEach(identity.urls(), source -> remove(source, fence)).isEmpty()) {
            replica.note(notes ->
                    notes.removedFence().covers(fence.alarm())
                            ? notes
                            : notes.withRemovedFence(fence));
        }
    }

    /// A fence that the source has lost may live on in a backup, or in a member that has left it.
    private void removeCopies() {
        FollowState state = replica.state();
        if (state.phase() == Phase.FOLLOWING
                && !state.fence().isInitial()
                && !mayBeFenced(state)
                && replica.parts.leadership().isLeader()) {
            replica.askEach(
                    identity.urls(),
                    source ->
                            source.status().getErrorsCount() > 0
                                    ? remove(source, state.fence())
                                    : Optional.empty());
        }
    }

    /// Empty unless it is the source, because another cluster never had the fence.
    private Optional<URI> remove(SourceMember source, Fence fence) {
        try {
            SourceCheck.requireVersion(source.status().getVersion());
            source.remove(fence);
            identity.requireNoSplit(source);
            return Optional.of(source.endpoint()).filter(_ -> identity.mayBeSource(source));
        } catch (FollowException _) {
            return Optional.empty();
        }
    }

    Optional<String> secondWriter() {
        return secondWriter.filter(_ -> takesWrites(replica.state()));
    }

    private boolean takesWrites(FollowState state) {
        return state.phase() == Phase.PROMOTED && !replica.isFenced();
    }

    void findSecondWriter() {
        FollowState state = replica.state();
        List<URI> writers =
                takesWrites(state)
                        ? replica.askEach(
                                identity.urls(),
                                source ->
                                        Optional.of(source.endpoint())
                                                .filter(_ -> isWriter(source, state)))
                        : List.of();
        // That cluster may have taken over in turn.
        secondWriter =
                writers.stream()
                        .findFirst()
                        .filter(_ -> replica.current().equals(state))
                        .map(url ->
                                "two clusters take writes: this one is promoted, and no fence holds"
                                        + " its former source at "
                                        + url
                                        + "; stop one of them");
    }

    private boolean isWriter(SourceMember source, FollowState own) {
        ResponseHeader header = source.header();
        if (!identity.hasClusterId(header)
                && !replica.settings.endpoints().contains(source.endpoint())) {
            return false;
        }
        // etcd 3.5 can take writes while it lists the alarm.
        StatusResponse status = source.status();
        boolean fenced =
                status.getErrorsCount() > 0
                        && (!SourceCheck.isSupported(status.getVersion())
                                || source.refusesWrites());
        // Asked last, because a Leme removes its fence when it begins to follow.
        FollowStatus theirs = source.followStatus();
        return !fenced && theirs.getFence() != own.fence().id() && !SourceCheck.isFollower(theirs);
    }
}

package io.leme.store.follow;

import io.leme.store.command.Fence;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.offline.etcd.EtcdContent;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.rpc.ResponseHeader;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The leader's connection to one member of the source. It checks that the source continues the
/// follower's history, and takes a snapshot if not. Any failure ends it, and the next session
/// starts from the replicated state.
final class FollowSession {
    private static final Logger LOG = LoggerFactory.getLogger(FollowSession.class);

    private final Replica replica;
    private final SourceMember source;
    private final LeaderLoop loop;
    private final long id;

    FollowSession(Replica replica, SourceMember source, LeaderLoop loop) {
        this.replica = replica;
        this.source = source;
        this.loop = loop;
        this.id = replica.parts.random().nextLong();
    }

    /// Returns after a promotion, or when another session has to follow at once.
    void run() throws IOException {
        FollowState state = replica.current();
        ResponseHeader header = SourceCheck.require(source, replica.parts.settings());
        FollowStatus status = source.followStatus();
        SourceCheck.requireOther(status, state);
        var origin =
                new FollowState.Source(
                        replica.settings.endpointTexts(),
                        header.getClusterId(),
                        status.getPromotions(),
                        0);
        if (state.isCurrentCopy()) {
            resume(origin);
        } else if (state.isFollower()) {
            requireSameEndpoints();
            if (header.getRevision() == 1 && replica.revision() > 1) {
                throw new FollowException(
                        "the source is empty now, so the copy of its former data is kept");
            }
            importSnapshot(state, origin);
        } else if (replica.isFenced()) {
            demote(state, origin, status);
        } else if (state.phase() == Phase.NONE) {
            SourceCheck.requireNoOwnData(replica);
            loop.awaitAllMembers();
            importSnapshot(state, origin);
        }
    }

    private void resume(FollowState.Source origin) throws IOException {
        FollowState state = replica.update(now -> now.isCurrentCopy() ? now.withSession(id) : now);
        if (!state.isCurrentCopy()) {
            return;
        }
        try (var watch = watch(replica.revision() + 1)) {
            if (origin.clusterId() != state.source().clusterId()) {
                throw new FollowException.Diverged(
                        "the source has another cluster id, probably after a restore");
            }
            var copier = new EventCopier(replica, source, watch, id, loop);
            copier.verify();
            update(now -> now.withSource(now.source().at(origin.endpoints(), origin.clusterId())));
            copier.run();
        } catch (FollowException.Diverged diverged) {
            giveUpHistory(diverged);
        }
    }

    /// Discards the old copy only when the new snapshot is on this disk.
    private void importSnapshot(FollowState from, FollowState.Source origin) throws IOException {
        SourceCheck.requireOneCluster(replica.parts.settings(), replica.settings, replica::connect);
        loop.importing();
        // The watch comes first, so that no compaction can fall between it and the snapshot.
        try (var watch = watch(0)) {

            LOG.info("taking a snapshot of {}", source.endpoint());
            try (var snapshot = new SourceSnapshot(replica)) {
                EtcdContent content = snapshot.download(source);
                replica.move(from, attach(from, origin).importing());
                snapshot.replicate(content, id);
            }
            new EventCopier(replica, source, watch, id, loop).run();
        } catch (FollowException.Diverged diverged) {
            giveUpHistory(diverged);
        }
    }

    /// The number of promotions tells which of two fenced clusters is the successor.
    private void demote(FollowState state, FollowState.Source origin, FollowStatus successor) {
        if (successor.getPhase() != FollowStatus.Phase.PROMOTED
                || successor.getPromotions() <= state.promotions()
                || !replica.parts
                        .state()
                        .alarms()
                        .contains(new Fence(successor.getFence()).alarm())) {
            throw new FollowException(
                    "this cluster is fenced, and waits for that one to take over");
        }
        loop.awaitAllMembers();
        replica.move(state, attach(state, origin).demoted(replica.parts.state().revision()));
    }

    private FollowState attach(FollowState state, FollowState.Source origin) {
        // Only a new source gets a new series of fences, so that a late one is still removed.
        Fence fence =
                replica.hasSameEndpoints()
                        ? state.fence()
                        : Fence.initial(replica.parts.random().nextLong());
        return state.withSource(origin).withSession(id).withFence(fence);
    }

    /// From here on no member passes calls to the source, and the next session takes a snapshot.
    private void giveUpHistory(FollowException.Diverged diverged) {
        requireSameEndpoints();
        String reason = FollowException.describe(diverged);
        LOG.warn("{}; the copy needs a new snapshot", reason);
        update(now -> now.aborted(reason).withSource(now.source().at(now.source().endpoints(), 0)));
    }

    /// Changes the state, unless another session has taken over.
    private void update(UnaryOperator<FollowState> change) {
        replica.update(now -> now.session() == id && now.isCurrentCopy() ? change.apply(now) : now);
    }

    /// A wrong flag must not replace the copy.
    private void requireSameEndpoints() {
        if (!replica.hasSameEndpoints()) {
            throw SourceCheck.otherSource(replica.state());
        }
    }

    private SourceWatch watch(long from) throws IOException {
        return new SourceWatch(replica, source, from, loop.needsFragments());
    }
}

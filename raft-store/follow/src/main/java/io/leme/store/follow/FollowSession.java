package io.leme.store.follow;

import io.leme.store.base.Bytes;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.SourceNotes;
import io.leme.store.command.SourceNotes.Sighting;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.follow.FollowException.Diverged;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.offline.etcd.EtcdContent;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.rpc.ResponseHeader;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The leader's connection to one member of the source. It checks that the source continues the
/// standby's history, and takes a snapshot if one is needed and allowed. Any failure ends it, and
/// the next session starts from the replicated state.
final class FollowSession {
    private static final Logger LOG = LoggerFactory.getLogger(FollowSession.class);
    private static final int SAMPLED_KEYS = 8;

    private final Replica replica;
    private final SourceMember source;
    private final LeaderLoop loop;
    private final SourceIdentity identity;
    private final long id;

    FollowSession(Replica replica, SourceMember source, LeaderLoop loop) {
        this.replica = replica;
        this.source = source;
        this.loop = loop;
        this.identity = new SourceIdentity(replica);
        this.id = replica.parts.random().nextLong();
    }

    /// Returns after a promotion, or when another session has to follow at once.
    void run() throws IOException {
        FollowState state = replica.state();
        ResponseHeader header = SourceCheck.require(source, replica.parts.settings());
        FollowStatus status = source.followStatus();
        SourceCheck.requireOther(status, state);
        var origin =
                new FollowState.Source(
                        replica.settings.endpointTexts(),
                        header.getClusterId(),
                        status.getPromotions(),
                        0);
        if (state.phase() == Phase.IMPORTING) {
            if (!replica.hasSameEndpoints()) {
                throw SourceCheck.otherSource(state);
            }
            importSnapshot(origin, header, false);
        } else if (state.isFollower()) {
            resumeOrReplace(origin, header);
        } else if (replica.isFenced()) {
            demote(state, origin, status);
        } else if (state.phase() == Phase.NONE) {
            SourceCheck.requireNoOwnData(replica);
            loop.members.raiseFormat();
            importSnapshot(origin, header, false);
        }
    }

    private void resumeOrReplace(FollowState.Source origin, ResponseHeader header)
            throws IOException {
        identity.requireNoSplit(source);
        boolean newLog = identity.hasClusterId(header) && identity.hasNewLog(source);
        if (newLog) {
            // Its index will pass the noted one in time.
            replica.note(notes -> notes.withOtherHistory(true));
        }
        try {
            identity.requireLatestEvents(source);
            resume(origin);
        } catch (Diverged diverged) {
            boolean compacted = diverged instanceof FollowException.Compacted;
            if (!compacted && identity.hasClusterId(header)) {
                replica.note(notes -> notes.withOtherHistory(true));
            }
            // The state diverges only when all other URLs have been tried.
            if (!replica.state().hasDiverged()) {
                throw diverged;
            }
            boolean accepted = loop.isAccepted() || isAcceptedByFlag(header);
            if (!accepted && !compacted) {
                throw diverged;
            }
            importSnapshot(origin, header, !accepted);
        }
    }

    /// Neither a wrong `--follow`, an empty source nor a minority of the URLs replaces the copy.
    private boolean isAcceptedByFlag(ResponseHeader header) {
        return replica.settings.acceptsAnySource()
                && replica.hasSameEndpoints()
                && header.getRevision() > 1
                && loop.haveMostDiverged();
    }

    private void resume(FollowState.Source origin) throws IOException {
        begin();
        try (var watch = watch(replica.revision() + 1)) {
            var copier = new EventCopier(replica, source, watch, id, loop);
            Sighting sighting = identity.sight(source);
            copier.verify();
            replica.note(notes -> notes.withSighting(sighting));
            replica.update(now ->
                    now.session() == id && now.isFollower()
                            ? now.withSource(
                                    now.source().at(origin.endpoints(), origin.clusterId()))
                            : now);
            copier.run();
        }
    }

    /// Ends the earlier sessions, so that only this one changes the copy.
    private FollowState begin() {
        return replica.update(now -> {
            if (!now.isFollower() || now.phase() == Phase.IMPORTING || !loop.leads()) {
                throw new StoreErrorException(StoreError.FOLLOW_CONFLICT);
            }
            return now.withSession(id);
        });
    }

    private void importSnapshot(
            FollowState.Source origin, ResponseHeader header, boolean needsProof)
            throws IOException {
        if (!needsProof) {
            SourceCheck.requireOneCluster(
                    replica.parts.settings(), replica.settings, replica::connect);
        } else if (!replica.stagesSnapshots()) {
            throw new Diverged(
                    "a new snapshot needs state format 6, which a member does not allow");
        }
        // The watch comes first, so that no compaction can fall between it and the snapshot.
        try (var watch = watch(0)) {
            loop.steps().snapshot().run(() -> copySnapshot(origin, header, needsProof));
            new EventCopier(replica, source, watch, id, loop).run();
        }
    }

    private void copySnapshot(FollowState.Source origin, ResponseHeader header, boolean needsProof)
            throws IOException {
        FollowState before = replica.state();
        FollowState from = before.hasDiverged() ? begin() : before;
        if (from.isCurrentCopy()) {
            throw new StoreErrorException(StoreError.FOLLOW_CONFLICT);
        }
        LOG.info("taking a snapshot of {}", source.endpoint());
        loop.importing();
        try (var snapshot = new SourceSnapshot(replica)) {
            long askedNanos = replica.nanos();
            EtcdContent content = snapshot.download(source);
            Sighting sighting = identity.sight(source);
            requireServed(content, header, sighting);
            if (needsProof) {
                prove(content);
            }
            boolean staged = from.hasDiverged() && replica.stagesSnapshots();
            if (staged) {
                snapshot.replicate(content, id, true);
                LOG.warn("replacing the copy of revision {} and its history", replica.revision());
            }
            replica.move(from, attach(from, origin).importing());
            replica.note(notes -> notes.withSighting(sighting));
            if (staged) {
                replica.unstage(id);
            } else {
                snapshot.replicate(content, id, false);
            }
            replica.freshness.heard(askedNanos, replica.revision());
        }
    }

    /// Requires that the snapshot has the keys that clients get at this URL.
    private void requireServed(EtcdContent content, ResponseHeader before, Sighting after)
            throws IOException {
        SequencedMap<Bytes, KeyVersion> live = new LinkedHashMap<>();
        long revision = content.forEachVersion(row -> sample(row, live)).revision();
        if (before.getClusterId() != after.clusterId()
                || revision < before.getRevision()
                || revision > after.revision()) {
            throw new FollowException("the snapshot is not of the member that answers reads");
        }
        if (!live.isEmpty()
                && !new KeyComparison(replica, source)
                        .agrees(live.lastEntry().getValue(), revision)) {
            throw new FollowException(
                    "its keys are not those of its snapshot, as behind a proxy with a namespace;"
                            + " --follow has to name the members");
        }
    }

    /// Keeps the latest versions of a few keys that exist.
    private static void sample(KeyVersion row, Map<Bytes, KeyVersion> live) {
        live.remove(row.kv().key());
        if (!row.deletion() && live.size() < SAMPLED_KEYS) {
            live.put(row.kv().key(), row);
        }
    }

    private void prove(EtcdContent content) throws IOException {
        if (content.isCompacting() || content.compactRevision() <= replica.revision()) {
            throw new FollowException("waiting for the source to finish its compaction");
        }
        SourceNotes known = replica.notes();
        boolean sameLog =
                known.sighting().clusterId() != 0
                        && !known.otherHistory()
                        && !identity.hasNewLog(source);
        try (ReadView copy = replica.parts.state().open()) {
            if (content.auth().revision() < replica.parts.state().auth().revision()) {
                throw new Diverged("the users of the source are older than the copied ones");
            }
            var keys = new KeyReader(copy.rows());
            var proof =
                    new ContinuationProof(
                            key -> keys.at(key, copy.revision()),
                            copy.revision(),
                            content.compactRevision());
            proof.finish(
                    content.forEachVersion(proof::add).bumpRevision(),
                    sameLog,
                    ContinuationProof.Census.of(keys, copy.revision()));
        } catch (Diverged unproven) {
            // Later writes may hide the contradiction.
            replica.note(notes -> notes.withOtherHistory(true));
            throw unproven;
        }
        replica.note(notes -> notes.withOtherHistory(false));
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
        loop.members.raiseFormat();
        Sighting sighting = identity.sight(source);
        replica.note(_ -> SourceNotes.NONE.withSighting(sighting).withRemovedFence(state.fence()));
        replica.move(state, attach(state, origin).demoted(replica.parts.state().revision()));
    }

    private FollowState attach(FollowState state, FollowState.Source origin) {
        // Only a new source gets a new series of fences, so that a late one is still removed.
        Fence fence =
                state.isFollower() || replica.hasSameEndpoints()
                        ? state.fence()
                        : Fence.initial(replica.parts.random().nextLong());
        return state.withSource(origin).withSession(id).withFence(fence);
    }

    private SourceWatch watch(long from) throws IOException {
        return new SourceWatch(replica, source, from, loop.needsFragments());
    }
}

package io.leme.store.archive.restore;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.Timeline;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.command.Command;
import io.leme.store.command.Envelope;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowState;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.mvcc.revision.RevisionStamp;
import java.io.IOException;
import java.util.Optional;

/// Checks that a standby was current at the time to which its archive is restored. Only the next
/// revisions that it has copied tell that. Used once.
final class ArrivalGap {
    private final ReplayedState state;
    private final long millis;
    private long lastIndex;
    private Optional<RevisionStamp> next = Optional.empty();
    private boolean promoted;

    /// @param state of a standby, at the time `millis`
    ArrivalGap(ReplayedState state, long millis) {
        this.state = state;
        this.millis = millis;
        this.lastIndex = state.applied().index();
    }

    /// Why the source may have had another state at that time; only warns if the archive does not
    /// tell.
    Optional<String> find(ArchiveReader archive, Timeline timeline, RestoreLog log)
            throws IOException {
        archive.segmentsAfter(timeline, lastIndex, log, this::take);
        long revision = state.position().revision();
        if (next.isEmpty()) {
            log.warn(
                    "the archive is of a standby, whose source may have had revisions after "
                            + revision
                            + " at that time");
        }
        return next.filter(stamp -> stamp.isLate() && stamp.mayPrecede(millis))
                .map(stamp ->
                        ("the standby was behind its source until %s, so the revisions"
                                        + " after %d have no time; use --at-revision")
                                .formatted(log.time(stamp.timeMillis()), revision));
    }

    private boolean take(ArchiveReader.PendingSegment segment) throws IOException {
        try {
            for (CommittedEntry entry : segment.await().entries()) {
                if (isSearching() && entry.position().index() == lastIndex + 1) {
                    lastIndex++;
                    ReplayedState.envelopes(entry).forEach(this::take);
                }
            }
            return isSearching() && segment.name().last() <= lastIndex;
        } catch (BadPieceException | MalformedBytesException unreadable) {
            return false;
        }
    }

    private void take(Envelope envelope) {
        for (int i = 0; i < envelope.commands().size() && isSearching(); i++) {
            Command command = envelope.commands().get(i);
            if (command instanceof FollowChange.Copy(_, FollowChange.Events _)) {
                next =
                        Optional.of(
                                new RevisionStamp(
                                        state.position().revision() + 1,
                                        envelope.timeMillis(),
                                        envelope.authors().get(i),
                                        0));
            }
            promoted =
                    command instanceof FollowChange.Transition(_, FollowState to)
                            && !to.isFollower();
        }
    }

    private boolean isSearching() {
        return next.isEmpty() && !promoted;
    }
}

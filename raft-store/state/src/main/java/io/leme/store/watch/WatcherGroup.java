package io.leme.store.watch;

import io.leme.store.mvcc.revision.RevisionEvents;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The synced watchers of one selection, and the events for them in the current round of delivery.
/// Most groups have a single watcher and no events, so an empty one is little more than its fields.
final class WatcherGroup {
    final EventSelection selection;

    /// The next group of the same range.
    @Nullable WatcherGroup sibling;

    /// The head of the list of watchers, which are in the order of their arrival.
    @Nullable HubWatcher first;

    /// Whether the round lacks an event, or a previous value that the selection asks for.
    boolean incomplete;

    private @Nullable HubWatcher last;
    private List<Selected> round = List.of();

    private record Selected(long revision, EncodedEvent event) {}

    WatcherGroup(EventSelection selection) {
        this.selection = selection;
    }

    /// Adds a watcher, which must not be in a group.
    void join(HubWatcher watcher) {
        watcher.group = this;
        watcher.selection = selection;
        watcher.before = last;
        if (last == null) {
            first = watcher;
        } else {
            last.after = watcher;
        }
        last = watcher;
    }

    /// Removes a watcher of this group.
    void leave(HubWatcher watcher) {
        HubWatcher before = watcher.before;
        HubWatcher after = watcher.after;
        if (before == null) {
            first = after;
        } else {
            before.after = after;
        }
        if (after == null) {
            last = before;
        } else {
            after.before = before;
        }
        watcher.group = null;
        watcher.before = null;
        watcher.after = null;
    }

    void leaveAll(Collection<HubWatcher> target) {
        for (HubWatcher watcher = first; watcher != null; watcher = first) {
            leave(watcher);
            target.add(watcher);
        }
    }

    /// Returns true for the first event of the round.
    ///
    /// @param hasRoom if not, only the first event of the revision is kept
    boolean add(RevisionEvents revision, EncodedEvent event, boolean hasRoom) {
        if (!selection.accepts(event.event())) {
            return false;
        }
        if (round.isEmpty()) {
            round = new ArrayList<>();
        } else if (!hasRoom && round.getLast().revision == revision.revision()) {
            incomplete = true;
            return false;
        }
        incomplete |=
                selection.withPrevious() && EncodedEvent.lacksPrevious(event.event(), revision);
        round.add(new Selected(revision.revision(), event));
        return round.size() == 1;
    }

    /// Returns the messages of the round, from revision `from` on.
    List<RevisionBatcher.Piece> piecesFrom(long from, EventEncoder encoder) {
        RevisionBatcher batch = new RevisionBatcher(encoder, selection.withPrevious());
        for (Selected selected : round) {
            if (selected.revision >= from) {
                batch.add(selected.revision, selected.event.seenBy(selection));
            }
        }
        return batch.pieces();
    }

    long firstRevision() {
        return round.getFirst().revision;
    }

    void endRound() {
        incomplete = false;
        round = List.of();
    }
}

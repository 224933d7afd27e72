package io.leme.store.apply;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthTable;
import io.leme.store.auth.AuthUser;
import io.leme.store.base.Bytes;
import io.leme.store.command.Compact;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.command.GrantLease;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.Result;
import io.leme.store.command.SourceNotes;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.lease.Lease;
import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.txn.KeySpaceWriter;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.StateFormat;
import java.util.List;
import java.util.function.Consumer;

/// Executes a [FollowChange]. One that is refused has changed nothing.
record FollowExecutor(
        CommandAdmission admission,
        IndexedBatch rows,
        KeySpaceWriter keys,
        LeaseTable leases,
        List<Consumer<ApplyObserver>> notifications) {
    /// For a lease that is known only from a key, until the next poll of the source.
    private static final long PROVISIONAL_TTL_SECONDS = 3600;

    Result run(FollowChange change) {
        FollowState state = admission.follow().state();
        switch (change) {
            case FollowChange.Transition(FollowState from, FollowState to) -> {
                require(from.equals(state) && StateFormat.of(rows) >= StateFormat.FOLLOWING);
                move(from, to);
            }
            case FollowChange.Note(SourceNotes from, SourceNotes to) -> {
                SourceRow row = admission.source();
                require(from.equals(row.notes()) && stagesSnapshots());
                admission.store(new SourceRow(to, row.firstPart(), row.parts()), rows);
            }
            case FollowChange.Copy(long session, FollowChange.Content content) -> {
                require(state.isFollower() || content instanceof FollowChange.Unstage);
                require(session == state.session());
                copy(content, state);
            }
        }
        return new Result.Done(keys.revision());
    }

    private void move(FollowState from, FollowState to) {
        FollowRow row = admission.follow();
        boolean breaksHistory = to.generation() != from.generation();
        if (breaksHistory && to.phase() == Phase.IMPORTING) {
            require(from.isFollower() || (from.phase() == Phase.NONE && keys.revision() == 1));
            require(mayDropKeys(from.phase()));
            TimelineRow.clear(rows);
            admission.store(new FollowRow(to, 0, true), rows);
            return;
        }
        require((from.phase() == Phase.IMPORTING) == (to.phase() == Phase.IMPORTING));
        if (breaksHistory) {
            require(from.isFollower() && to.revision() > keys.revision() + 1);
            keys.skipTo(to.revision(), to.revision());
        } else if (from.isFollower() && !to.isFollower()) {
            require(
                    from.phase() == Phase.PROMOTING
                            && row.isComplete()
                            && to.revision() == keys.revision());
        } else if (!from.isFollower() && to.isFollower()) {
            List<MemberAlarm> fences = admission.alarms().stream().filter(Fence::isFence).toList();
            require(!fences.isEmpty() && to.revision() == keys.revision());
            fences.forEach(fence -> admission.run(new SwitchAlarm(fence, false), rows));
        }
        admission.store(new FollowRow(to, breaksHistory ? 0 : row.nextSub(), row.clearing()), rows);
    }

    /// A whole copy gives way only to a whole snapshot, whose import is never begun anew.
    private boolean mayDropKeys(Phase phase) {
        if (phase == Phase.NONE || phase == Phase.IMPORTING) {
            return admission.source().parts() == 0;
        }
        return !stagesSnapshots() || admission.source().hasWholeSnapshot(rows);
    }

    private boolean stagesSnapshots() {
        return StateFormat.of(rows) >= StateFormat.STAGED_SNAPSHOTS;
    }

    private void unstage(FollowState state) {
        SourceRow row = admission.source();
        require(row.parts() > 0);
        if (state.phase() == Phase.IMPORTING) {
            copy(row.part(0, rows), state);
            admission.store(row.removeFirst(rows), rows);
        } else {
            admission.store(row.removeLast(rows), rows);
        }
    }

    private void copy(FollowChange.Content content, FollowState state) {
        boolean importing = state.phase() == Phase.IMPORTING;
        require(!admission.follow().clearing());
        switch (content) {
            case FollowChange.SnapshotRows snapshot -> {
                require(importing);
                keys.importVersions(snapshot.versions(), snapshot.compactRevision());
            }
            case FollowChange.SnapshotEnd end -> {
                require(importing);
                keys.skipTo(end.revision(), end.compactRevision());
                admission.store(new FollowRow(state.imported(end.bumpRevision()), 0, false), rows);
                // Streams that were open before the import may have created watchers during it.
                notifications.add(ApplyObserver::historyBroken);
            }
            case FollowChange.Stage(long index, FollowChange.Content part) -> {
                require(!importing && stagesSnapshots() && index == admission.source().parts());
                admission.store(admission.source().append(part, rows), rows);
            }
            case FollowChange.Unstage _ -> unstage(state);
            case FollowChange.Events events -> {
                require(!importing && !events.versions().isEmpty());
                replay(events, state);
            }
            case FollowChange.Leases(List<GrantLease> granted, List<Long> ended) -> {
                granted.forEach(lease -> grant(lease.id(), lease.ttlSeconds()));
                ended.stream().filter(id -> leases.keys(id).isEmpty()).forEach(this::remove);
            }
            case FollowChange.Users(Bytes encoded) -> replaceUsers(AuthTable.decode(encoded));
            case FollowChange.Compaction(long revision) -> {
                // The sweep would miss the events of an incomplete revision. The next poll repeats
                // this.
                if (admission.follow().isComplete()) {
                    keys.compact(new Compact(revision));
                }
            }
        }
    }

    private void replay(FollowChange.Events events, FollowState state) {
        List<KeyVersion> versions = events.versions();
        long firstSub = admission.follow().nextSub();
        keys.replay(versions, firstSub, events.complete());
        for (KeyVersion version : versions) {
            long lease = version.kv().lease();
            if (lease != 0 && !leases.exists(lease)) {
                grant(lease, PROVISIONAL_TTL_SECONDS);
            }
        }
        long nextSub = events.complete() ? 0 : versions.getLast().sub() + 1;
        if (nextSub != firstSub) {
            admission.store(new FollowRow(state, nextSub, false), rows);
        }
        if (firstSub > 0 && events.complete()) {
            notifications.add(ApplyObserver::skippedEvents);
        }
    }

    private void grant(long id, long ttlSeconds) {
        leases.grant(new Lease(id, ttlSeconds));
        notifications.add(observer -> observer.leaseGranted(id, ttlSeconds));
    }

    private void remove(long id) {
        leases.remove(id);
        notifications.add(observer -> observer.leaseRevoked(id));
    }

    private void replaceUsers(AuthState after) {
        for (AuthUser user : admission.auth().users().values()) {
            AuthUser next = after.users().get(user.name());
            if (!after.enabled() || next == null || !next.hash().equals(user.hash())) {
                notifications.add(observer -> observer.loggedOut(user.name()));
            }
        }
        admission.store(after, rows);
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new StoreErrorException(StoreError.FOLLOW_CONFLICT);
        }
    }
}

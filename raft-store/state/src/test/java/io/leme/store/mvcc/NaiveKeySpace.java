package io.leme.store.mvcc;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.AuthChange;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.FollowChange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Login;
import io.leme.store.command.MemberChange;
import io.leme.store.command.MetaChange.BeginTimeline;
import io.leme.store.command.MetaChange.BumpRevision;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.MetaChange.SetTimeBack;
import io.leme.store.command.PublishMember;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.command.WrappedCommand;
import io.leme.store.error.StoreError;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.RevisionEvents;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// etcd's key space, said as simply as possible: a whole map for each revision, nothing shared, and
/// nothing ever removed. What the real one answers must be the same.
final class NaiveKeySpace {
    private final List<NavigableMap<Bytes, VersionedKeyValue>> maps = new ArrayList<>();
    private final List<List<Event>> events = new ArrayList<>();
    private final TreeSet<Long> leases = new TreeSet<>();
    private long compacted = -1;

    /// The map and the events of the revision in the making.
    private NavigableMap<Bytes, VersionedKeyValue> working = new TreeMap<>();

    private List<Event> changes = new ArrayList<>();

    NaiveKeySpace() {
        for (int revision = 0; revision <= 1; revision++) {
            maps.add(new TreeMap<>());
            events.add(List.of());
        }
    }

    long revision() {
        return maps.size() - 1L;
    }

    long compactRevision() {
        return compacted;
    }

    Result apply(Command command) {
        working = new TreeMap<>(maps.getLast());
        changes = new ArrayList<>();
        Result result =
                switch (command) {
                    case Put put -> refusal(put).orElseGet(() -> put(put));
                    case DeleteRange delete -> delete(delete);
                    case Transaction txn -> txn(txn);
                    case Compact compact -> compact(compact.revision());
                    case GrantLease grant -> grant(grant);
                    case RevokeLease revoke -> revoke(revoke.id());
                    case ExpireLease expire -> throw new UnsupportedOperationException();
                    case PublishMember member -> throw new UnsupportedOperationException();
                    case SwitchAlarm alarm -> throw new UnsupportedOperationException();
                    case WrappedCommand wish -> throw new UnsupportedOperationException();
                    case AuthChange change -> throw new UnsupportedOperationException();
                    case Login login -> throw new UnsupportedOperationException();
                    case RaiseFormat raise -> new Result.Done(revision());
                    case BeginTimeline begin -> new Result.Done(revision());
                    case SetTimeBack _, BumpRevision _, FollowChange _ ->
                            new Result.Done(revision());
                    case MemberChange change -> throw new UnsupportedOperationException();
                };
        if (!changes.isEmpty()) {
            maps.add(working);
            events.add(changes);
            changes = new ArrayList<>();
        }
        return result;
    }

    private long revisionSoFar() {
        return revision() + (changes.isEmpty() ? 0 : 1);
    }

    private Optional<Result> refusal(Put put) {
        boolean noLease = put.lease() != 0 && !leases.contains(put.lease());
        boolean noKey =
                (put.ignoreValue() || put.ignoreLease()) && !maps.getLast().containsKey(put.key());
        if (noLease) {
            return Optional.of(new Result.Rejected(StoreError.LEASE_NOT_FOUND));
        }
        return noKey
                ? Optional.of(new Result.Rejected(StoreError.KEY_NOT_FOUND))
                : Optional.empty();
    }

    private Result put(Put put) {
        long next = revision() + 1;
        VersionedKeyValue old = working.get(put.key());
        VersionedKeyValue kept = old != null ? old : maps.getLast().get(put.key());
        var kv =
                new VersionedKeyValue(
                        put.key(),
                        put.ignoreValue() ? kept.value() : put.value(),
                        old == null ? next : old.createRevision(),
                        next,
                        old == null ? 1 : old.version() + 1,
                        put.ignoreLease() ? kept.lease() : put.lease());
        working.put(put.key(), kv);
        change(Event.Kind.PUT, kv);
        return new Result.PutDone(next, put.prevKv() ? Optional.ofNullable(old) : Optional.empty());
    }

    private Result delete(DeleteRange delete) {
        List<VersionedKeyValue> doomed = within(working, delete.range());
        doomed.forEach(this::delete);
        return new Result.Deleted(
                revisionSoFar(), doomed.size(), delete.prevKv() ? doomed : List.of());
    }

    private void delete(VersionedKeyValue kv) {
        working.remove(kv.key());
        change(
                Event.Kind.DELETE,
                new VersionedKeyValue(kv.key(), Bytes.EMPTY, 0, revision() + 1, 0, 0));
    }

    private void change(Event.Kind kind, VersionedKeyValue kv) {
        boolean creates = kind == Event.Kind.PUT && kv.createRevision() == kv.modRevision();
        Optional<VersionedKeyValue> previous = Optional.ofNullable(maps.getLast().get(kv.key()));
        changes.add(new Event(kind, kv, creates ? Optional.empty() : previous));
    }

    private Result txn(Transaction txn) {
        IdentityHashMap<Transaction, Boolean> decisions = new IdentityHashMap<>();
        decide(txn, decisions);
        Optional<Result> refusal = refusal(txn, decisions);
        return refusal.orElseGet(() -> {
            List<Result> responses = run(txn, decisions);
            return new Result.TxnDone(revisionSoFar(), decisions.get(txn), responses);
        });
    }

    private void decide(Transaction txn, IdentityHashMap<Transaction, Boolean> decisions) {
        decisions.put(txn, txn.compares().stream().allMatch(this::holds));
        for (TxnOperation operation : chosen(txn, decisions)) {
            if (operation instanceof Transaction nested) {
                decide(nested, decisions);
            }
        }
    }

    private static List<TxnOperation> chosen(
            Transaction txn, IdentityHashMap<Transaction, Boolean> decisions) {
        return decisions.get(txn) ? txn.success() : txn.failure();
    }

    private boolean holds(TxnCompare compare) {
        List<VersionedKeyValue> kvs = within(maps.getLast(), compare.range());
        if (kvs.isEmpty()) {
            var missing = new VersionedKeyValue(Bytes.EMPTY, Bytes.EMPTY, 0, 0, 0, 0);
            return !(compare.operand() instanceof TxnCompare.Operand.Value)
                    && holds(compare, missing);
        }
        return kvs.stream().allMatch(kv -> holds(compare, kv));
    }

    private static boolean holds(TxnCompare compare, VersionedKeyValue kv) {
        int order =
                switch (compare.operand()) {
                    case TxnCompare.Operand.Version v -> Long.compare(kv.version(), v.expected());
                    case TxnCompare.Operand.CreateRevision c ->
                            Long.compare(kv.createRevision(), c.expected());
                    case TxnCompare.Operand.ModRevision m ->
                            Long.compare(kv.modRevision(), m.expected());
                    case TxnCompare.Operand.Lease l -> Long.compare(kv.lease(), l.expected());
                    case TxnCompare.Operand.Value v -> kv.value().compareTo(v.expected());
                    case TxnCompare.Operand.Unknown u -> 0;
                };
        return switch (compare.relation()) {
            case EQUAL -> order == 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case NOT_EQUAL -> order != 0;
            case ALWAYS -> true;
        };
    }

    private Optional<Result> refusal(
            Transaction txn, IdentityHashMap<Transaction, Boolean> decisions) {
        List<TxnOperation> flat = new ArrayList<>();
        flatten(txn, decisions, flat);
        for (TxnOperation operation : flat) {
            if (operation instanceof Put put && refusal(put).isPresent()) {
                return refusal(put);
            }
            if (operation instanceof Range range && range.revision() > revision()) {
                return Optional.of(new Result.Rejected(StoreError.FUTURE_REVISION));
            }
            if (operation instanceof Range range
                    && range.revision() != 0
                    && range.revision() < compacted) {
                return Optional.of(new Result.Rejected(StoreError.COMPACTED));
            }
        }
        return Optional.empty();
    }

    private static void flatten(
            Transaction txn,
            IdentityHashMap<Transaction, Boolean> decisions,
            List<TxnOperation> flat) {
        for (TxnOperation operation : chosen(txn, decisions)) {
            if (operation instanceof Transaction nested) {
                flatten(nested, decisions, flat);
            } else {
                flat.add(operation);
            }
        }
    }

    private List<Result> run(Transaction txn, IdentityHashMap<Transaction, Boolean> decisions) {
        List<Result> responses = new ArrayList<>();
        for (TxnOperation operation : chosen(txn, decisions)) {
            responses.add(
                    switch (operation) {
                        case Put put -> put(put);
                        case DeleteRange delete -> delete(delete);
                        case Range range -> range(range, working);
                        case Transaction nested ->
                                new Result.TxnDone(
                                        0, decisions.get(nested), run(nested, decisions));
                    });
        }
        return responses;
    }

    private Result compact(long revision) {
        if (revision <= compacted) {
            return new Result.Rejected(StoreError.COMPACTED);
        }
        if (revision > revision()) {
            return new Result.Rejected(StoreError.FUTURE_REVISION);
        }
        compacted = revision;
        return new Result.Compacted(revision());
    }

    private Result grant(GrantLease grant) {
        return leases.add(grant.id())
                ? new Result.LeaseGranted(revision(), grant.id(), grant.ttlSeconds())
                : new Result.Rejected(StoreError.LEASE_EXISTS);
    }

    private Result revoke(long id) {
        if (!leases.remove(id)) {
            return new Result.Rejected(StoreError.LEASE_NOT_FOUND);
        }
        leaseKeyValues(id).forEach(this::delete);
        return new Result.LeaseRevoked(revisionSoFar());
    }

    private List<VersionedKeyValue> leaseKeyValues(long id) {
        return maps.getLast().values().stream().filter(kv -> kv.lease() == id).toList();
    }

    List<Bytes> leaseKeys(long id) {
        return leaseKeyValues(id).stream().map(VersionedKeyValue::key).toList();
    }

    /// At the latest or an older revision that is not compacted.
    Result.Ranged range(Range range) {
        return range(range, maps.getLast());
    }

    private Result.Ranged range(Range range, NavigableMap<Bytes, VersionedKeyValue> latest) {
        long revision = range.revision();
        List<VersionedKeyValue> visible =
                within(revision <= 0 ? latest : maps.get((int) revision), range.range());
        return NaiveRange.answer(range, visible, revisionSoFar());
    }

    private static List<VersionedKeyValue> within(
            NavigableMap<Bytes, VersionedKeyValue> map, KeyInterval range) {
        return map.values().stream().filter(kv -> range.contains(kv.key())).toList();
    }

    /// All events from `from` on, as they were when they happened.
    List<RevisionEvents> changes(long from) {
        List<RevisionEvents> all = new ArrayList<>();
        for (long revision = from; revision <= revision(); revision++) {
            all.add(new RevisionEvents(revision, events.get((int) revision)));
        }
        return all;
    }

    /// All events from `from` on, up to `to`, that a watcher of `range` sees.
    List<RevisionEvents> history(KeyInterval range, long from, long to) {
        List<RevisionEvents> history = new ArrayList<>();
        for (long revision = Math.max(2, from); revision <= to; revision++) {
            boolean previousIsGone = revision - 1 < compacted;
            List<Event> wanted = new ArrayList<>();
            for (Event event : events.get((int) revision)) {
                if (range.contains(event.kv().key())) {
                    wanted.add(
                            previousIsGone
                                    ? new Event(event.kind(), event.kv(), Optional.empty())
                                    : event);
                }
            }
            if (!wanted.isEmpty()) {
                history.add(new RevisionEvents(revision, wanted));
            }
        }
        return history;
    }
}

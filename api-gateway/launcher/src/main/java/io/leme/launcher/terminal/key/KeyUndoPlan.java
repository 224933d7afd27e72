package io.leme.launcher.terminal.key;

import io.leme.client.history.Change;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.launcher.terminal.api.TerminalFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The writes that take keys from their present state back to an earlier one.
public final class KeyUndoPlan {
    private static final long MAX_BYTES =
            Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 4);

    private final SelectedKeys keys;
    private final boolean dropsEndedLeases;
    private final List<KeyTransition> steps = new ArrayList<>();
    private final List<ByteSequence> conflicts = new ArrayList<>();
    private final List<ByteSequence> withEndedLease = new ArrayList<>();
    private final Map<Long, Boolean> leaseExists = new HashMap<>();
    private long bytes;

    /// @param dropsEndedLeases whether a version whose lease has ended is restored without one,
    ///   instead of being left out
    public KeyUndoPlan(SelectedKeys keys, boolean dropsEndedLeases) {
        this.keys = keys;
        this.dropsEndedLeases = dropsEndedLeases;
    }

    /// Plans to revert all changes after a revision.
    public void restore(long revision) {
        keys.compare(
                keys.bounds().newest().revision(),
                revision,
                step -> {
                    charge(step.bytes());
                    add(step);
                });
    }

    /// Plans to revert changes of one revision.
    ///
    /// @param changes oldest first, with their previous versions
    /// @return false if there are none
    public boolean revert(Stream<Change> changes) {
        NavigableMap<ByteSequence, KeyTransition> changed = new TreeMap<>();
        changes.map(KeyTransition::of)
                .forEachOrdered(each -> {
                    charge(each.bytes());
                    changed.merge(
                            each.key(),
                            each,
                            (first, last) ->
                                    new KeyTransition(first.key(), first.before(), last.after()));
                });
        if (changed.isEmpty()) {
            return false;
        }
        Map<ByteSequence, KeyValue> present = new HashMap<>();
        KeyRange span =
                changed.size() == 1
                        ? KeyRange.single(changed.firstKey())
                        : KeyRange.between(changed.firstKey(), changed.lastKey().successor());
        new SelectedKeys(keys.client(), span)
                .readAt(
                        keys.bounds().newest().revision(),
                        each -> {
                            if (changed.containsKey(each.key())) {
                                charge(KeyTransition.bytes(each));
                                present.put(each.key(), each);
                            }
                        });
        changed.forEach((key, change) -> {
            KeyValue now = present.get(key);
            if (change.differs()
                    && add(new KeyTransition(key, now, change.before()))
                    && new KeyTransition(key, change.after(), now).differs()) {
                conflicts.add(key);
            }
        });
        return true;
    }

    /// From the present version of each key to the one that is written, in the order of the keys.
    public List<KeyTransition> steps() {
        return steps;
    }

    /// The keys of the steps that overwrite a later change.
    public List<ByteSequence> conflicts() {
        return conflicts;
    }

    /// The keys whose earlier version has a lease that has ended.
    public List<ByteSequence> withEndedLease() {
        return withEndedLease;
    }

    /// @return whether the key has to be written
    private boolean add(KeyTransition step) {
        if (!step.differs()) {
            return false;
        }
        KeyValue old = step.after();
        if (old == null
                || old.lease() == 0
                || leaseExists.computeIfAbsent(
                        old.lease(), id -> keys.client().leases().timeToLive(id, false).exists())) {
            return steps.add(step);
        }
        withEndedLease.add(step.key());
        var permanent =
                new KeyValue(
                        old.key(),
                        old.value(),
                        old.createRevision(),
                        old.modRevision(),
                        old.version(),
                        0);
        return dropsEndedLeases && add(new KeyTransition(step.key(), step.before(), permanent));
    }

    private void charge(long more) {
        bytes += more;
        if (bytes > MAX_BYTES) {
            throw new TerminalFailure(
                    "nothing was written, because the plan exceeds " + (MAX_BYTES >> 20) + " MiB",
                    "Undo longer prefixes, one at a time.");
        }
    }
}

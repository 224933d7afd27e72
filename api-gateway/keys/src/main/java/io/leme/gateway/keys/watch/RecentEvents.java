package io.leme.gateway.keys.watch;

import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The last events of a namespace, and the watchers that wait for them. Events are kept only while
/// there are watchers.
///
/// Threads: any.
public final class RecentEvents {
    /// A batch ends with the revision that passes this size.
    static final long BATCH_BYTES = 512 * 1024;

    private final LongSupplier limitBytes;
    private final List<KeyEvent> events = new ArrayList<>();
    private final Map<ByteSequence, Set<KeyWatch>> ofKeys = new HashMap<>();
    private final Map<KeyRange, Set<KeyWatch>> ofRanges = new HashMap<>();
    private long bytes;

    /// All events after this revision are here, up to `revision`.
    private long floor;

    private long revision;
    private long revisionAtSweep;

    /// Revisions that a watcher has to read from the store.
    record Gap(long from, long to) {}

    RecentEvents(LongSupplier limitBytes) {
        this.limitBytes = limitBytes;
    }

    /// Adds a watcher, which gets nothing before [#start]. Events are kept for it from now on.
    public synchronized void add(KeyWatch watch) {
        Set<KeyWatch> peers =
                watch.keys().isSingle()
                        ? ofKeys.computeIfAbsent(watch.keys().start(), _ -> new LinkedHashSet<>())
                        : ofRanges.computeIfAbsent(watch.keys(), _ -> new LinkedHashSet<>());
        peers.add(watch);
    }

    public synchronized void start(KeyWatch watch, long first) {
        watch.next = first;
        if (first <= revision) {
            watch.fallBehind(first);
        }
    }

    public synchronized void remove(KeyWatch watch) {
        watch.next = KeyWatch.UNSTARTED;
        watch.behind = false;
        if (watch.keys().isSingle()) {
            ofKeys.computeIfPresent(watch.keys().start(), (_, peers) -> without(peers, watch));
        } else {
            ofRanges.computeIfPresent(watch.keys(), (_, peers) -> without(peers, watch));
        }
    }

    /// The revision up to which all these watchers have their events; empty if one is behind, or
    /// starts later.
    public synchronized OptionalLong progress(Collection<KeyWatch> watches) {
        boolean current =
                watches.stream().allMatch(each -> !each.behind && each.next <= revision + 1);
        return current ? OptionalLong.of(revision) : OptionalLong.empty();
    }

    synchronized boolean isWatched() {
        return !ofKeys.isEmpty() || !ofRanges.isEmpty();
    }

    /// Continues after a revision, without the events up to it.
    synchronized void skipTo(long newRevision) {
        Stream.concat(ofKeys.values().stream(), ofRanges.values().stream())
                .flatMap(Set::stream)
                .filter(each -> each.next <= newRevision)
                .forEach(each -> each.fallBehind(revision + 1));
        events.clear();
        bytes = 0;
        floor = newRevision;
        revision = newRevision;
    }

    /// @param more all events after the last ones, up to `newRevision`
    synchronized void append(List<KeyEvent> more, long newRevision) {
        if (bytes > limitBytes.getAsLong()) {
            long kept = limitBytes.getAsLong() / 4 * 3;
            dropWhile(_ -> bytes > kept);
        }
        for (KeyEvent event : more) {
            events.add(event);
            bytes += event.bytes();
            wake(ofKeys.getOrDefault(event.key(), Set.of()), event);
        }
        ofRanges.forEach((range, peers) -> wakeAll(range, peers, more));
        revision = Math.max(revision, newRevision);
    }

    /// Drops the events that were here at the last call already.
    synchronized void sweep() {
        dropWhile(event -> event.revision() <= revisionAtSweep);
        revisionAtSweep = revision;
    }

    synchronized Optional<Gap> gap(KeyWatch watch) {
        return watch.next <= floor ? Optional.of(new Gap(watch.next, floor)) : Optional.empty();
    }

    /// Notes that a watcher has read a part of its gap.
    synchronized void filled(KeyWatch watch, long through) {
        if (watch.behind) {
            watch.behind = false;
            watch.fallBehind(through + 1);
        }
    }

    /// The next events of a watcher; empty if it has a gap.
    synchronized Optional<NextEvents> take(KeyWatch watch) {
        if (watch.next <= floor) {
            return Optional.empty();
        }
        List<KeyEvent> taken = new ArrayList<>();
        long takenBytes = 0;
        watch.behind = false;
        for (int i = indexOf(watch.next); i < events.size(); i++) {
            KeyEvent event = events.get(i);
            if (takenBytes >= BATCH_BYTES && event.revision() > taken.getLast().revision()) {
                watch.fallBehind(event.revision());
                return Optional.of(new NextEvents.Events(taken, event.revision() - 1));
            }
            if (watch.wants(event)) {
                taken.add(event);
                takenBytes += event.bytes();
            }
        }
        watch.next = Math.max(watch.next, revision + 1);
        return Optional.of(new NextEvents.Events(taken, revision));
    }

    /// The index of the first event of a revision or a later one.
    private int indexOf(long first) {
        int low = 0;
        int high = events.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (events.get(middle).revision() < first) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// Drops whole revisions from the start.
    private void dropWhile(Predicate<KeyEvent> dropped) {
        int count = 0;
        for (KeyEvent event : events) {
            if (event.revision() > floor && !dropped.test(event)) {
                break;
            }
            floor = event.revision();
            bytes -= event.bytes();
            count++;
        }
        events.subList(0, count).clear();
    }

    /// Each watcher is woken by the first event that it wants, and not looked at for the rest.
    private static void wakeAll(KeyRange range, Set<KeyWatch> peers, List<KeyEvent> more) {
        for (KeyEvent event : more) {
            if (range.contains(event.key()) && wake(peers, event)) {
                return;
            }
        }
    }

    /// @return whether all are behind now
    private static boolean wake(Set<KeyWatch> peers, KeyEvent event) {
        boolean all = true;
        for (KeyWatch watch : peers) {
            if (!watch.behind && event.revision() >= watch.next && watch.wants(event)) {
                watch.fallBehind(event.revision());
            }
            all &= watch.behind;
        }
        return all;
    }

    private static @Nullable Set<KeyWatch> without(Set<KeyWatch> peers, KeyWatch watch) {
        peers.remove(watch);
        return peers.isEmpty() ? null : peers;
    }
}

package io.leme.store.watch;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.StoreBudget;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.RevisionEvents;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Reads past events in one pass for any number of unsynced watchers. The pass ends after a bounded
/// amount of work, at the same revision for all, so watchers that have shared a read stay together.
/// The bounds grow with the watchers, because each of them adds to the fixed cost of a read.
///
/// Threads: [#run] runs outside of the hub's thread, and everything after it on that thread.
final class HistoryRead {
    /// The most references to the events of one revision that are held for different watchers.
    static final int MAX_MATCHES = 250_000;

    /// etcd's bound on the revisions of one catch-up message.
    private static final int MESSAGE_REVISIONS = 1000;

    private static final int STEP_REVISIONS = 512;
    private static final long NEVER = Long.MAX_VALUE;

    /// A step that has passed over fewer events is not worth a block of the index.
    private static final int MIN_BLOCK_EVENTS = 256;

    /// After this many watched ranges have been tested against a block's summary, the block is
    /// read, because that is cheaper than further tests.
    private static final int MAX_PROBES = 2048;

    /// A unit of work is one match or one probe.
    private static final int WORK = 128 << 10;

    private static final int WORK_PER_SHARE = 128;
    private static final int WORK_OF_ROW = 8;
    private static final int BYTES = 1 << 20;
    private static final int BYTES_PER_SHARE = 2 << 10;
    private static final int BYTES_OF_MATCH = 8;

    /// A larger result would not fit into the send queue of a stream, and would be read again.
    private static final long MAX_BYTES =
            Math.min(WatchSendQueue.MOST_BYTES, StoreBudget.ofHeap().watchHubBytes() / 2);

    /// The heap that a key takes in addition to its bytes.
    private static final int KEY_OVERHEAD = 48;

    private static final int EVENT_OVERHEAD = 256;

    /// Each [Share] may take this many more events after a revision has reached the memory limit.
    private static final int FEW_EVENTS = 16;

    private final List<HubWatcher> watchers;
    private final EventEncoder encoder;
    private final long maxRevisionBytes;
    private final List<Share> shareOfWatcher = new ArrayList<>();

    /// The shares that start too far ahead to select events yet.
    private final Queue<Share> ahead =
            new PriorityQueue<>(Comparator.comparingLong(share -> share.request.from));

    private final Map<Bytes, List<Share>> byKey = new HashMap<>();
    private final IntervalTree<List<Share>> byRange = new IntervalTree<>();
    private final Map<Integer, List<KeySummary.Probe>> probesByHash = new HashMap<>();
    private boolean withPrevious;
    private long shares;
    private long work;
    private long bytes;
    private long storeRevision;

    /// The first revision that was not read.
    private long next;

    /// What one watcher gets.
    sealed interface Result {
        /// The messages hold all events before `next`; the store was at `revision`.
        record Chunk(List<RevisionBatcher.Piece> pieces, long next, long revision)
                implements Result {}

        record Compacted(long compactRevision) implements Result {}
    }

    private record Request(EventSelection selection, long from) {}

    /// @param watchers whose `selection` and `next` do not change until they get their result
    /// @param maxRevisionBytes the heap that the events of one revision may take, without values
    HistoryRead(List<HubWatcher> watchers, EventEncoder encoder, long maxRevisionBytes) {
        this.watchers = watchers;
        this.encoder = encoder;
        this.maxRevisionBytes = maxRevisionBytes;
    }

    List<HubWatcher> watchers() {
        return watchers;
    }

    void run(ReadView view, HistoryIndex index) {
        Map<Request, Share> all = HashMap.newHashMap(watchers.size());
        for (HubWatcher watcher : watchers) {
            var request = new Request(watcher.selection, watcher.next);
            shareOfWatcher.add(all.computeIfAbsent(request, Share::new));
        }
        shares = all.size();
        storeRevision = view.revision();
        next = storeRevision + 1;
        for (Share share : all.values()) {
            TenantSpace space = share.request.selection.space();
            if (space != null) {
                space.readOffset(view);
            }
            if (share.request.from < view.compactRevision()) {
                share.compactRevision = view.compactRevision();
            } else {
                ahead.add(share);
                next = Math.min(next, share.request.from);
            }
        }

        index.removeBefore(view.compactRevision());
        while (next <= storeRevision && !isFull()) {
            step(view, index);
        }
        work = 0;
        bytes = 0;
    }

    /// Continues with a revision that was applied during the read, if it is the next one. Otherwise
    /// watchers would be behind again after each read, as long as the store is written.
    void append(RevisionEvents revision) {
        if (revision.revision() != next || revision.omitted() != null || isFull()) {
            return;
        }
        admitNear();
        for (Event event : revision.events()) {
            if (EncodedEvent.lacksPrevious(event, revision)
                    && sharesOf(event.kv().key()).stream()
                            .anyMatch(share -> share.request.selection.withPrevious())) {
                return;
            }
        }
        match(revision);
        storeRevision = Math.max(storeRevision, revision.revision());
    }

    /// @param position of a watcher in [#watchers]
    Result result(int position) {
        Share share = shareOfWatcher.get(position);
        return share.compactRevision > 0
                ? new Result.Compacted(share.compactRevision)
                : new Result.Chunk(
                        share.batch.pieces(), Math.min(next, share.postponed), storeRevision);
    }

    private boolean isFull() {
        return work >= WORK + WORK_PER_SHARE * shares
                || bytes >= Math.min(BYTES + BYTES_PER_SHARE * shares, MAX_BYTES);
    }

    /// Skips or reads one block, or reads some of the revisions before the next block.
    private void step(ReadView view, HistoryIndex index) {
        admitNear();
        long first = next;
        long last = storeRevision;
        if (!ahead.isEmpty()) {
            last = Math.min(last, ahead.element().request.from - 1);
        }
        HistoryIndex.Block block = index.atOrAfter(first);
        if (block != null && block.first() <= first) {
            last = Math.min(last, block.last());
            if (mayOverlap(block.keys())) {
                read(view, last, new KeyFilter());
            } else {
                next = last + 1;
            }
            return;
        }

        var filter = new KeyFilter();
        long readTo = read(view, block == null ? last : Math.min(last, block.first() - 1), filter);
        boolean closesGap = block != null && readTo + 1 == block.first();
        if (filter.hasAllKeys() && (closesGap || filter.rejected >= MIN_BLOCK_EVENTS)) {
            index.add(new HistoryIndex.Block(first, readTo, new KeySummary(filter.keys)));
        }
    }

    /// Returns whether a block may have a watched key. It iterates over the smaller set of hashes,
    /// the watchers' or the block's, because thousands of watchers may share a read.
    private boolean mayOverlap(KeySummary keys) {
        Iterable<Integer> hashes =
                probesByHash.size() <= keys.hashCount() ? probesByHash.keySet() : keys.hashes();
        int tested = 0;
        for (Integer hash : hashes) {
            List<KeySummary.Probe> probes = probesByHash.getOrDefault(hash, List.of());
            work += Math.clamp(probes.size(), 1, MAX_PROBES);
            for (KeySummary.Probe probe : probes) {
                if (++tested > MAX_PROBES || keys.mayOverlap(probe)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns the last revision whose keys `filter` has seen.
    private long read(ReadView view, long last, KeyFilter filter) {
        ReadView.History history = view.history(filter, next, last, STEP_REVISIONS, withPrevious);
        long readTo = history.scannedTo();
        filter.excess.forEach((share, events) -> {
            if (events > FEW_EVENTS && share.request.from <= readTo) {
                share.compactRevision = readTo + 1;
            }
        });
        long maxWork = work + WORK + WORK_PER_SHARE * shares;
        for (RevisionEvents revision : history.revisions()) {
            endWherePreviousIsMissing(revision);
            match(revision);
            if (work >= maxWork) {
                return readTo;
            }
        }
        next = readTo + 1;
        return readTo;
    }

    /// Ends the watchers that need previous values for which the scan had no memory.
    private void endWherePreviousIsMissing(RevisionEvents revision) {
        for (Event event : revision.events()) {
            if (EncodedEvent.lacksPrevious(event, revision)) {
                for (Share share : sharesOf(event.kv().key())) {
                    if (share.request.selection.withPrevious()
                            && share.request.selection.accepts(event)
                            && share.request.from <= revision.revision()) {
                        share.compactRevision = revision.revision() + 1;
                    }
                }
            }
        }
    }

    /// Postpones a revision for the shares whose events would exceed [#MAX_MATCHES]. The first
    /// share is never postponed, so each read makes progress. The others resume at the same
    /// revision, and so can be merged.
    private void postponeExcess(RevisionEvents revision) {
        var events = new IdentityHashMap<List<Share>, int[]>();
        Consumer<List<Share>> count = same -> events.computeIfAbsent(same, _ -> new int[1])[0]++;
        for (Event event : revision.events()) {
            Optional.ofNullable(byKey.get(event.kv().key())).ifPresent(count);
            byRange.visit(event.kv().key(), count);
        }
        long matches = 0;
        for (Share share : new LinkedHashSet<>(shareOfWatcher)) {
            int[] own = events.get(share.sameRange);
            if (own == null
                    || share.postponed != NEVER
                    || share.request.from > revision.revision()) {
                continue;
            }
            if (matches > 0 && matches + own[0] > MAX_MATCHES) {
                share.postponed = revision.revision();
            } else {
                matches += own[0];
            }
        }
        events.keySet().forEach(same -> same.removeIf(share -> share.postponed != NEVER));
    }

    private void match(RevisionEvents revision) {
        if (revision.events().size() * shares > MAX_MATCHES) {
            postponeExcess(revision);
        }
        for (Event event : revision.events()) {
            List<Share> matches = sharesOf(event.kv().key());
            if (!matches.isEmpty()) {
                var shared = new EncodedEvent(event);
                matches.forEach(share -> share.offer(revision.revision(), shared));
                work += matches.size();
                bytes += EncodedEvent.heapBytes(event) + (long) BYTES_OF_MATCH * matches.size();
            }
        }
        next = revision.revision() + 1;
    }

    private void admitNear() {
        while (!ahead.isEmpty() && ahead.element().request.from <= next + STEP_REVISIONS) {
            Share share = ahead.remove();
            withPrevious |= share.request.selection.withPrevious();
            KeyInterval range = share.request.selection.range();
            List<Share> known = range.isSingle() ? byKey.get(range.from()) : byRange.get(range);
            if (known == null) {
                known = new ArrayList<>(1);
                var probe = KeySummary.Probe.of(range);
                probesByHash.computeIfAbsent(probe.hash(), _ -> new ArrayList<>(1)).add(probe);
                if (range.isSingle()) {
                    byKey.put(range.from(), known);
                } else {
                    byRange.put(range, known);
                }
            }
            known.add(share);
            share.sameRange = known;
        }
    }

    private List<Share> sharesOf(Bytes key) {
        List<Share> single = byKey.getOrDefault(key, List.of());
        if (byRange.size() == 0) {
            return single;
        }
        List<Share> all = new ArrayList<>(single);
        byRange.visit(key, all::addAll);
        return all;
    }

    /// Selects the keys of one step, and collects all of them for the index.
    ///
    /// A revision is sent whole, but a deletion may have more events than the heap can hold. The
    /// watchers that need many of these end as compacted, upon which their clients list again.
    private final class KeyFilter implements Predicate<Bytes> {
        private final List<Bytes> keys = new ArrayList<>();

        /// The number of events that each share has needed beyond the limit of memory.
        private final Map<Share, Integer> excess = new HashMap<>();

        private long keyBytes;
        private long selectedBytes;
        private int rejected;

        @Override
        public boolean test(Bytes key) {
            work += WORK_OF_ROW;
            keyBytes += KEY_OVERHEAD + key.length();
            if (hasAllKeys()) {
                keys.add(key);
            }
            if (!byRange.covers(key) && !byKey.containsKey(key)) {
                rejected++;
                return false;
            }
            selectedBytes += EVENT_OVERHEAD + 2L * key.length();
            if (selectedBytes <= maxRevisionBytes) {
                return true;
            }
            boolean needed = false;
            for (Share share : sharesOf(key)) {
                needed |= excess.merge(share, 1, Integer::sum) <= FEW_EVENTS;
            }
            return needed;
        }

        boolean hasAllKeys() {
            return keyBytes <= MAX_BYTES;
        }
    }

    /// Collects the messages for all watchers whose requests are equal.
    private final class Share {
        private final Request request;
        private final RevisionBatcher batch;
        private List<Share> sameRange = List.of();

        /// The first revision that is left to a later read.
        private long postponed = NEVER;

        private long lastRevision;
        private int revisions;

        /// This revision is positive if the watchers have to end as compacted.
        private long compactRevision;

        Share(Request request) {
            this.request = request;
            this.batch = new RevisionBatcher(encoder, request.selection.withPrevious());
        }

        void offer(long revision, EncodedEvent shared) {
            if (revision < request.from
                    || compactRevision > 0
                    || !request.selection.accepts(shared.event())) {
                return;
            }
            if (revision != lastRevision && revisions++ % MESSAGE_REVISIONS == 0) {
                batch.split();
            }
            lastRevision = revision;
            batch.add(revision, shared.seenBy(request.selection));
        }
    }
}

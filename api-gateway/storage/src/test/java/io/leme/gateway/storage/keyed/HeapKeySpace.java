package io.leme.gateway.storage.keyed;

import io.leme.gateway.storage.StoredType;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.WriteGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A key space on the heap: keeps every change since the last compaction, and answers old revisions
/// by running them again.
///
/// Threads: any; everything is under one lock, and each feed has a thread of its own.
public final class HeapKeySpace implements KeySpace {
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares changes.
    private record Put(
            String key, byte @Nullable [] before, byte @Nullable [] after, long revision) {}

    private final List<Put> changes = new ArrayList<>();
    private final SortedMap<String, Entry> latest = new TreeMap<>(NamespacedName::comparePaths);
    private final List<HeapFeed> feeds = new ArrayList<>();
    private long revision = 1;
    private long compacted;
    private boolean unreachable;
    private @Nullable String unansweredPrefix;
    private @Nullable String delayedPrefix;
    private Runnable meanwhile = () -> {};

    private volatile String lineage = "first";

    /// The store has another past from now on, as after a restore.
    public void replaceLineage() {
        lineage = "restored";
    }

    @Override
    public boolean continues(String prefix, String seen, long reached) {
        return seen.equals(lineage);
    }

    /// Forgets the history before a revision; feeds that still need it end.
    public synchronized void compact(long upTo) {
        compacted = upTo;
    }

    /// Ends all feeds as a store does that has compacted what they still need.
    public synchronized void expireFeeds() {
        List.copyOf(feeds)
                .forEach(feed ->
                        feed.end(new StorageFailure(StorageFailure.Kind.COMPACTED, "compacted")));
        feeds.clear();
    }

    /// From now on every call fails as when no member can be reached, or works again.
    public synchronized void setUnreachable(boolean now) {
        unreachable = now;
    }

    /// The next write below this prefix happens, and its answer is lost.
    public synchronized void loseNextAnswer(String prefix) {
        unansweredPrefix = prefix;
    }

    /// A write of somebody else, below another prefix.
    public synchronized long touch(String key) {
        return write(key, new byte[] {'{', '}'});
    }

    /// A write without guards, for tests that prepare stored values.
    public Attempt put(String key, byte[] value, long expected) {
        return put(key, value, expected, List.of());
    }

    /// Deletes the keys below a prefix in one revision.
    public synchronized long deleteAll(String prefix) {
        List<Entry> present = range(prefix, KeySpace.endOfPrefix(prefix), 0, 0).entries();
        long next = ++revision;
        List<Put> deletions =
                present.stream()
                        .map(each -> new Put(each.key(), each.value(), null, next))
                        .toList();
        changes.addAll(deletions);
        deletions.forEach(each -> apply(each, latest));
        feeds.forEach(feed -> feed.offer(deletions));
        return next;
    }

    public synchronized int openFeeds() {
        return feeds.size();
    }

    /// The newest revision.
    public synchronized long revision() {
        return revision;
    }

    /// The objects of a type in these keys, without a cache.
    public KeyObjectStore objectStore(StoredType type) {
        return new KeyObjectStore(this, type, System::nanoTime);
    }

    @Override
    public synchronized Found read(String key) {
        return range(key, key + "\0", 0, 0);
    }

    @Override
    public synchronized Found range(String from, String to, long limit, long atRevision) {
        requireReachable();
        if (atRevision > revision) {
            throw new StorageFailure(StorageFailure.Kind.FUTURE_REVISION, "future revision");
        }
        if (atRevision > 0 && atRevision < compacted) {
            throw new StorageFailure(StorageFailure.Kind.COMPACTED, "compacted");
        }
        SortedMap<String, Entry> state =
                atRevision == 0 || atRevision == revision ? latest : stateAt(atRevision);
        List<Entry> inRange = List.copyOf(state.subMap(from, to).values());
        int taken = limit == 0 ? inRange.size() : (int) Math.min(limit, inRange.size());
        return new Found(revision, inRange.subList(0, taken), inRange.size());
    }

    private SortedMap<String, Entry> stateAt(long atRevision) {
        SortedMap<String, Entry> state = new TreeMap<>(NamespacedName::comparePaths);
        changes.stream()
                .takeWhile(change -> change.revision() <= atRevision)
                .forEach(change -> apply(change, state));
        return state;
    }

    private static void apply(Put change, SortedMap<String, Entry> state) {
        if (change.after() == null) {
            state.remove(change.key());
        } else {
            state.put(change.key(), new Entry(change.key(), change.after(), change.revision()));
        }
    }

    @Override
    public synchronized Attempt put(
            String key, byte[] value, long expected, List<WriteGuard> guards) {
        return attempt(key, value, expected, guards);
    }

    @Override
    public synchronized Creation create(
            String key, byte[] value, Version other, List<WriteGuard> guards) {
        Optional<Entry> current = read(key).entries().stream().findFirst();
        if (current.isPresent()) {
            return new Creation.Exists(current.get());
        }
        Optional<Entry> compared = read(other.key()).entries().stream().findFirst();
        return compared.map(Entry::modRevision).orElse(0L) == other.modRevision()
                        && guards.stream().allMatch(this::holds)
                ? new Creation.Done(((Attempt.Done) attempt(key, value, 0, guards)).revision())
                : new Creation.Outdated(compared);
    }

    @Override
    public synchronized Attempt delete(String key, long expected, List<WriteGuard> guards) {
        return attempt(key, null, expected, guards);
    }

    /// Runs an action just before the next write below this prefix, as if that write were delayed.
    public synchronized void beforeNextWrite(String prefix, Runnable action) {
        delayedPrefix = prefix;
        meanwhile = action;
    }

    private boolean holds(WriteGuard guard) {
        long actual = read(guard.key()).entries().stream().mapToLong(Entry::modRevision).sum();
        return switch (guard.relation()) {
            case EQUAL -> actual == guard.revision();
            case AT_MOST -> actual <= guard.revision();
        };
    }

    private Attempt attempt(
            String key, byte @Nullable [] value, long expected, List<WriteGuard> guards) {
        if (delayedPrefix != null && key.startsWith(delayedPrefix)) {
            delayedPrefix = null;
            meanwhile.run();
        }
        Optional<Entry> current = read(key).entries().stream().findFirst();
        if (current.map(Entry::modRevision).orElse(0L) != expected
                || !guards.stream().allMatch(this::holds)) {
            return new Attempt.Lost(current);
        }

        long done = write(key, value);
        if (unansweredPrefix != null && key.startsWith(unansweredPrefix)) {
            unansweredPrefix = null;
            throw new StorageFailure(StorageFailure.Kind.UNKNOWN_OUTCOME, "request timed out");
        }
        return new Attempt.Done(done);
    }

    private long write(String key, byte @Nullable [] value) {
        byte[] before =
                range(key, key + "\0", 0, 0).entries().stream()
                        .findFirst()
                        .map(Entry::value)
                        .orElse(null);
        Put change = new Put(key, before, value, ++revision);
        changes.add(change);
        apply(change, latest);
        feeds.forEach(feed -> feed.offer(List.of(change)));
        return revision;
    }

    @Override
    public synchronized Feed feed(String prefix, long after, Listener listener) {
        HeapFeed feed = new HeapFeed(prefix, listener);
        if (after + 1 < compacted) {
            feed.end(new StorageFailure(StorageFailure.Kind.COMPACTED, "compacted"));
            return feed;
        }
        changes.stream()
                .filter(change -> change.revision() > after)
                .collect(Collectors.groupingBy(Put::revision, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(feed::offer);
        feeds.add(feed);
        return feed;
    }

    private void requireReachable() {
        if (unreachable) {
            throw new StorageFailure(StorageFailure.Kind.UNAVAILABLE, "no member can be reached");
        }
    }

    /// Calls its listener from a thread of its own, in order.
    private final class HeapFeed implements Feed {
        private final String prefix;
        private final LinkedBlockingQueue<Call> calls = new LinkedBlockingQueue<>();
        private final Thread thread;

        private HeapFeed(String prefix, Listener listener) {
            this.prefix = prefix;
            this.thread =
                    Thread.ofVirtual()
                            .start(() -> {
                                try {
                                    while (calls.take().run(listener)) {
                                        Thread.onSpinWait();
                                    }
                                } catch (InterruptedException closed) {
                                    Thread.currentThread().interrupt();
                                }
                            });
        }

        private void offer(List<Put> ofRevision) {
            List<KeyChange> below =
                    ofRevision.stream()
                            .filter(each -> each.key().startsWith(prefix))
                            .map(each ->
                                    new KeyChange(
                                            each.key(),
                                            each.before(),
                                            each.after(),
                                            each.before() == null))
                            .toList();
            if (!below.isEmpty()) {
                calls.add(listener -> {
                    listener.onRevision(ofRevision.getFirst().revision(), below);
                    return true;
                });
            }
        }

        private void end(StorageFailure why) {
            calls.add(listener -> {
                listener.onEnd(why);
                return false;
            });
        }

        @Override
        public String lineage() {
            return lineage;
        }

        @Override
        public void requestProgress() {
            synchronized (HeapKeySpace.this) {
                long reached = revision;
                calls.add(listener -> {
                    listener.onProgress(reached);
                    return true;
                });
            }
        }

        @Override
        public void close() {
            synchronized (HeapKeySpace.this) {
                feeds.remove(this);
            }
            thread.interrupt();
        }
    }

    /// One call of a listener.
    @FunctionalInterface
    private interface Call {
        /// @return whether more may follow
        boolean run(Listener listener) throws InterruptedException;
    }
}

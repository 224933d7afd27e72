package io.leme.bench.micro;

import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.meta.WriteGuard;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Takes the place of the store below the gateway. It keeps no history, so it does not grow, and a
/// feed has to begin before the first write. The writer's thread calls the listener.
final class LatestValues implements KeySpace {
    private final NavigableMap<String, Entry> entries = new ConcurrentSkipListMap<>();
    private final AtomicLong revision = new AtomicLong(1);
    private final CompletableFuture<Listener> follower = new CompletableFuture<>();

    void awaitFeed() {
        var _ = follower.orTimeout(1, TimeUnit.MINUTES).join();
    }

    @Override
    public Found read(String key) {
        Entry entry = entries.get(key);
        List<Entry> found = entry == null ? List.of() : List.of(entry);
        return new Found(revision.get(), found, found.size());
    }

    @Override
    public Found range(String from, String to, long limit, long atRevision) {
        if (!entries.isEmpty()) {
            throw new UnsupportedOperationException("a list after the first write");
        }
        return new Found(revision.get(), List.of(), 0);
    }

    @Override
    public Attempt put(String key, byte[] value, long expected, List<WriteGuard> guards) {
        Optional<Entry> current = read(key).first();
        return current.map(Entry::modRevision).orElse(0L) == expected
                ? new Attempt.Done(write(key, value))
                : new Attempt.Lost(current);
    }

    /// Returns the revision of the write.
    long write(String key, byte[] value) {
        long next = revision.incrementAndGet();
        boolean created = entries.put(key, new Entry(key, value, next)) == null;
        try {
            if (follower.isDone()) {
                follower.join().onRevision(next, List.of(new KeyChange(key, null, value, created)));
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the write was interrupted", stopped);
        }
        return next;
    }

    @Override
    public Creation create(String key, byte[] value, Version other, List<WriteGuard> guards) {
        throw new UnsupportedOperationException("a custom object");
    }

    @Override
    public Attempt delete(String key, long expected, List<WriteGuard> guards) {
        throw new UnsupportedOperationException("a deletion");
    }

    @Override
    public Feed feed(String prefix, long after, Listener listener) {
        follower.complete(listener);
        return new Feed() {
            @Override
            public void requestProgress() {}

            @Override
            public void close() {}
        };
    }
}

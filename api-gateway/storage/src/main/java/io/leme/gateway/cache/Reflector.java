package io.leme.gateway.cache;

import io.leme.gateway.cache.index.IndexedObjects;
import io.leme.gateway.cache.objects.ObjectSet;
import io.leme.gateway.storage.BackgroundRead;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.ExponentialBackoff;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the cache of one type up to date, like client-go's reflector: lists the objects, then
/// watches for changes, and starts over when the watch fails. A type that turns out to be large
/// moves to an index, and stays there until the gateway ends.
///
/// Threads: its own thread is the only one that adds, replaces or removes versions of objects.
final class Reflector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Reflector.class);

    /// The objects in the first page of a list, and in any page. Later ones are sized by their
    /// texts.
    private static final int FIRST_PAGE = 64;

    private static final int LARGEST_PAGE = 500;

    /// With a large heap, a page has several chunks, so that the store reads one while the one
    /// before is decoded.
    private static final long PAGE_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 160, 2 << 20, 8 << 20);

    /// Longer than an election, and than most restarts of a single member.
    private static final Duration MAX_OUTAGE = Duration.ofSeconds(15);

    private static final SelectionPredicate ALL =
            SelectionPredicate.EVERYTHING.with(OnUnreadable.REPORT);

    private final ObjectStore store;
    private final StoredType type;
    private final WatchCache state;
    private final LargeTypes largeTypes;
    private final ExponentialBackoff backoff;
    private final Thread thread;

    /// Used once the type is large. There is only one, because it claims the saved index.
    private final IndexedObjects indexed;

    private volatile @Nullable ObjectWatch watch;
    private volatile boolean closed;

    /// Whether the last list has failed.
    private volatile boolean listFailed;

    private OptionalLong brokenNanos = OptionalLong.empty();
    private volatile boolean longBroken;

    /// Whether keys have changed since the last list began.
    private volatile boolean keysChanged;

    /// Whether the index can't go on from the revision of the cache. Used by the own thread.
    private boolean missedChanges;

    Reflector(
            ObjectStore store,
            StoredType type,
            WatchCache state,
            CacheSettings settings,
            LargeTypes largeTypes) {
        this.store = store;
        this.largeTypes = largeTypes;
        this.backoff = new ExponentialBackoff(settings.shortestPause(), settings.longestPause());
        this.type = type;
        this.state = state;
        this.indexed = largeTypes.open(type, store.indexSource(), backoff);
        this.thread = Thread.ofVirtual().name("cache-" + type.resource()).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /// Requests progress from the store; the reply advances the revision of the cache.
    void requestProgress() {
        ObjectWatch open = watch;
        if (open != null) {
            open.requestProgress();
        }
    }

    /// Notes whether the store is reached, and returns [#isCutOff]. Called by one thread.
    boolean checkCutOff(long nowNanos) {
        brokenNanos =
                isConnected()
                        ? OptionalLong.empty()
                        : OptionalLong.of(brokenNanos.orElse(nowNanos));
        longBroken = nowNanos - brokenNanos.orElse(nowNanos) >= MAX_OUTAGE.toNanos();
        return longBroken;
    }

    /// Whether no change of the store could reach the cache for [#MAX_OUTAGE].
    boolean isCutOff() {
        return longBroken && !isConnected();
    }

    private boolean isConnected() {
        ObjectWatch open = watch;
        return open == null ? !listFailed : open.isConnected();
    }

    /// Lists again if a value could not be read, or can't be read by a list or change in progress.
    void retryUnreadable() {
        keysChanged = true;
        ObjectWatch open = watch;
        if (open != null && mayHeal()) {
            open.close();
        }
    }

    private boolean mayHeal() {
        IndexedObjects large = state.indexed();
        return keysChanged
                && (large == null
                        ? !state.unreadable().isEmpty()
                        : large.status().unreadable() > 0);
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        Optional.ofNullable(state.indexed()).ifPresent(this::stopIfClosed);
        ObjectWatch open = watch;
        if (open != null) {
            open.close();
        }
    }

    private void run() {
        int attempts = 1;
        while (!closed) {
            try {
                long before = state.revision();
                listAndWatch();
                attempts = state.revision() > before ? 1 : attempts + 1;
                Thread.sleep(backoff.after(attempts));
            } catch (InterruptedException stopped) {
                if (!closed) {
                    LOG.warn("The cache of {} was interrupted and starts over.", type.resource());
                }
            }
        }
    }

    /// Lists and watches; returns when the watch ends or the store can't be read.
    private void listAndWatch() throws InterruptedException {
        try {
            try (ObjectWatch open = openWatch()) {
                watch = open;
                listFailed = false;
                applyChanges(open);
                if (hasOutgrownHeap()) {
                    moveToIndex(indexed, state.revision());
                }
            } finally {
                watch = null;
            }
        } catch (ApiException failure) {
            listFailed = true;
            missedChanges |= failure.is(StatusReason.EXPIRED);
            logFailure(failure.status().reason(), failure.status().message());
        } catch (RuntimeException broken) {
            missedChanges = true;
            if (!closed) {
                LOG.error("The cache of {} has failed and starts over.", type.resource(), broken);
            }
        }
    }

    /// Fills the cache or prepares the index, and opens the watch that goes on from there.
    private ObjectWatch openWatch() {
        missedChanges |= mayHeal();
        keysChanged = false;
        IndexedObjects large = state.indexed();
        if (large == null) {
            large = indexed;
            if (!resume(large)) {
                if (largeTypes.limitBytes(type, 0) >= 0 && fill()) {
                    return store.follow(state.revision());
                }
                moveToIndex(large, store.currentRevision());
            }
        } else if (missedChanges) {
            moveToIndex(large, store.currentRevision());
        }
        return large.source().follow(state.revision());
    }

    /// Continues a saved index, unless the type has become so small that it fits the heap well.
    private boolean resume(IndexedObjects large) {
        OptionalLong saved =
                state.revision() > 0 || ObjectSet.isConfiguration(type.resource())
                        ? OptionalLong.empty()
                        : large.keeper()
                                .resume(store::currentRevision, largeTypes.limitBytes(type, 0) / 4);
        saved.ifPresent(revision -> {
            missedChanges = false;
            state.resetTo(large, revision, large.keeper().resumedAt(), true);
            stopIfClosed(large);
        });
        return saved.isPresent();
    }

    private void moveToIndex(IndexedObjects large, long revision) {
        boolean wereReadable = large.status().unreadable() == 0;
        large.restartAt(revision);
        missedChanges = false;
        state.resetTo(large, revision, revision, wereReadable);
        stopIfClosed(large);
    }

    private void stopIfClosed(IndexedObjects large) {
        if (closed) {
            large.keeper().close();
        }
    }

    private boolean hasOutgrownHeap() {
        long bytes = state.objects().bytes();
        return state.indexed() == null && bytes > largeTypes.limitBytes(type, bytes);
    }

    /// Replaces the objects by a new list. The next page is read while the last one is made
    /// compact, and no more than these two are whole at a time.
    ///
    /// @return false as soon as the objects turn out not to fit the heap
    private boolean fill() {
        try (CachedObjects.Replacement replacement = state.objects().replacement()) {
            ObjectPage page = list(FIRST_PAGE, "");
            while (!page.continueToken().isEmpty()) {
                ObjectPage last = page;
                long leastBytes =
                        replacement.bytes()
                                + ObjectSet.OBJECT_BYTES * last.remainingItemCount().orElse(0);
                if (leastBytes > largeTypes.limitBytes(type, replacement.bytes())) {
                    return false;
                }
                BackgroundRead<ObjectPage> next = BackgroundRead.start(() -> listAfter(last));
                last.items().forEach(replacement::add);
                page = next.await();
            }
            page.items().forEach(replacement::add);
            state.reset(page.resourceVersion(), replacement::commit);
            return true;
        }
    }

    private ObjectPage listAfter(ObjectPage page) {
        long bytes = 1 + page.items().stream().mapToLong(ApiObject::jsonLength).sum();
        long fitting = PAGE_BYTES * page.items().size() / bytes;
        return list(Math.clamp(fitting, 1, LARGEST_PAGE), page.continueToken());
    }

    private ObjectPage list(int limit, String token) {
        return store.list(new ListQuery(ALL, new ReadVersion.MostRecent(), limit, token));
    }

    /// @param lineage of the store
    private void apply(List<WatchSignal.Changed> changes, String lineage) {
        IndexedObjects large = state.indexed();
        if (large == null) {
            state.apply(changes);
            return;
        }
        state.publish(large.apply(changes, lineage));
        if (large.dropExcessPlaceholders()) {
            state.expireWatches();
        }
    }

    private void advance(long revision, String lineage) {
        IndexedObjects large = state.indexed();
        if (large != null) {
            large.keeper().apply(revision, List.of(), lineage);
        }
        state.advance(revision);
    }

    private void applyChanges(ObjectWatch open) throws InterruptedException {
        var signals = new WatchRevisions(open);
        while (!closed && !mayHeal() && !hasOutgrownHeap()) {
            switch (signals.next()) {
                case WatchSignal.Changed first -> apply(signals.revisionOf(first), open.lineage());
                case WatchSignal.Bookmark(long revision, boolean end) ->
                        advance(revision, open.lineage());
                case WatchSignal.Failed(var status) -> {
                    if (status.equals(WatchSignal.Failed.OTHER_PAST)) {
                        state.forgetRevision();
                    }
                    missedChanges |= status.reason().equals(StatusReason.EXPIRED.text());
                    logFailure(status.reason(), status.message());
                    return;
                }
                case WatchSignal.Ended ended -> {
                    return;
                }
            }
        }
    }

    private void logFailure(String reason, String message) {
        if (closed) {
            return;
        }
        if (reason.equals(StatusReason.EXPIRED.text())) {
            LOG.info("The cache of {} is rebuilt: {}", type.resource(), message);
        } else {
            LOG.warn("The cache of {} can't follow the store: {}", type.resource(), message);
        }
    }
}

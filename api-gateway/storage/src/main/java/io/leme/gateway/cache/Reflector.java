package io.leme.gateway.cache;

import io.leme.gateway.cache.objects.StoredTexts;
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
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the cache of one type up to date, like client-go's reflector: lists the objects, then
/// watches for changes, and starts over when the watch fails.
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
            Math.clamp(
                    Runtime.getRuntime().maxMemory() / 160,
                    StoredTexts.BATCH_BYTES,
                    4L * StoredTexts.BATCH_BYTES);

    /// Longer than an election, and than most restarts of a single member.
    private static final Duration MAX_OUTAGE = Duration.ofSeconds(15);

    private static final SelectionPredicate ALL =
            SelectionPredicate.EVERYTHING.with(OnUnreadable.REPORT);

    private static final List<StatusReason> PASSING =
            List.of(
                    StatusReason.TOO_MANY_REQUESTS,
                    StatusReason.SERVICE_UNAVAILABLE,
                    StatusReason.SERVER_TIMEOUT,
                    StatusReason.TIMEOUT);

    private final ObjectStore store;
    private final StoredType type;
    private final WatchCache state;
    private final CacheSettings settings;
    private final TextEviction eviction;
    private final Thread thread;

    private volatile @Nullable ObjectWatch watch;
    private volatile boolean closed;

    /// Whether the last list has failed.
    private volatile boolean listFailed;

    private OptionalLong brokenNanos = OptionalLong.empty();
    private volatile boolean longBroken;

    /// Whether keys have changed since the last list began.
    private volatile boolean keysChanged;

    Reflector(
            ObjectStore store,
            StoredType type,
            WatchCache state,
            CacheSettings settings,
            TextEviction eviction) {
        this.store = store;
        this.eviction = eviction;
        this.type = type;
        this.state = state;
        this.settings = settings;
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
        return keysChanged && !state.unreadable().isEmpty();
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        ObjectWatch open = watch;
        if (open != null) {
            open.close();
        }
    }

    private void run() {
        var backoff = new ExponentialBackoff(settings.shortestPause(), settings.longestPause());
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
            keysChanged = false;
            try (ObjectWatch open = store.follow(fill())) {
                watch = open;
                listFailed = false;
                applyChanges(open);
            } finally {
                watch = null;
            }
        } catch (ApiException failure) {
            listFailed = true;
            logFailure(failure.status().reason(), failure.status().message());
        } catch (RuntimeException broken) {
            if (!closed) {
                LOG.error("The cache of {} has failed and starts over.", type.resource(), broken);
            }
        }
    }

    /// Replaces the objects by a new list, and returns its revision. The next page is read while
    /// the last one is made compact, and no more than these two are whole at a time.
    private long fill() {
        try (CachedObjects.Replacement replacement = state.objects().replacement()) {
            ObjectPage page = list(FIRST_PAGE, "");
            while (!page.continueToken().isEmpty()) {
                ObjectPage last = page;
                BackgroundRead<ObjectPage> next = BackgroundRead.start(() -> listAfter(last));
                add(last, replacement);
                page = next.await();
            }
            add(page, replacement);
            state.reset(page.resourceVersion(), replacement::commit);
            return page.resourceVersion();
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

    private void add(ObjectPage page, CachedObjects.Replacement replacement) {
        page.items().forEach(replacement::add);
        eviction.makeRoom(page.items());
    }

    private void apply(List<WatchSignal.Changed> changes) throws InterruptedException {
        prepare(changes);
        state.apply(changes);
        eviction.makeRoom(changes.stream().map(WatchSignal.Changed::object).toList());
    }

    /// Waits for a store that is overloaded or unavailable, because a new list would cost it far
    /// more.
    private void prepare(List<WatchSignal.Changed> changes) throws InterruptedException {
        var backoff = new ExponentialBackoff(settings.shortestPause(), settings.longestPause());
        for (int attempt = 1; ; attempt++) {
            try {
                state.objects().prepare(changes);
                return;
            } catch (ApiException failure) {
                if (PASSING.stream().noneMatch(failure::is)) {
                    throw failure;
                }
                logFailure(failure.status().reason(), failure.status().message());
                Thread.sleep(backoff.after(attempt));
            }
        }
    }

    private void applyChanges(ObjectWatch open) throws InterruptedException {
        var signals = new WatchRevisions(open);
        while (!closed && !mayHeal()) {
            switch (signals.next()) {
                case WatchSignal.Changed first -> apply(signals.revisionOf(first));
                case WatchSignal.Bookmark(long revision, boolean end) -> state.advance(revision);
                case WatchSignal.Failed(var status) -> {
                    if (status.equals(WatchSignal.Failed.OTHER_PAST)) {
                        state.forgetRevision();
                    }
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

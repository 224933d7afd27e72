package io.leme.gateway.cache;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.Backoff;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the cache of one type up to date, like client-go's reflector: lists the objects, then
/// watches for changes, and starts over when the watch fails.
///
/// Threads: its own thread is the only one that changes the cache.
final class Reflector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Reflector.class);

    /// Effectively unlimited.
    private static final Duration FOREVER = Duration.ofDays(36_500);

    private static final SelectionPredicate ALL =
            SelectionPredicate.EVERYTHING.with(OnUnreadable.REPORT);

    private final ObjectStore store;
    private final StoredType type;
    private final WatchCache state;
    private final CacheSettings settings;
    private final Thread thread;

    private volatile @Nullable ObjectWatch watch;
    private volatile boolean closed;

    /// Whether keys have changed since the last list began.
    private volatile boolean keysChanged;

    private Reflector(
            ObjectStore store, StoredType type, WatchCache state, CacheSettings settings) {
        this.store = store;
        this.type = type;
        this.state = state;
        this.settings = settings;
        this.thread = Thread.ofVirtual().name("cache-" + type.resource()).unstarted(this::run);
    }

    static Reflector start(
            ObjectStore store, StoredType type, WatchCache state, CacheSettings settings) {
        Reflector feeder = new Reflector(store, type, state, settings);
        feeder.thread.start();
        return feeder;
    }

    /// Requests progress from the store; the reply advances the revision of the cache.
    void requestProgress() {
        ObjectWatch open = watch;
        if (open != null) {
            open.requestProgress();
        }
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
        var backoff = new Backoff(settings.shortestPause(), settings.longestPause());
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
            ObjectPage page = store.list(ListQuery.mostRecent(ALL));
            state.reset(page);
            WatchQuery query =
                    new WatchQuery(
                            ALL, new WatchQuery.Start.After(page.resourceVersion()), true, FOREVER);
            try (ObjectWatch open = store.watch(query)) {
                watch = open;
                applyChanges(open);
            } finally {
                watch = null;
            }
        } catch (ApiException failure) {
            logFailure(failure.status().reason(), failure.status().message());
        } catch (RuntimeException broken) {
            if (!closed) {
                LOG.error("The cache of {} has failed and starts over.", type.resource(), broken);
            }
        }
    }

    private void applyChanges(ObjectWatch open) throws InterruptedException {
        var signals = new RevisionReader(open);
        while (!closed && !mayHeal()) {
            switch (signals.next()) {
                case WatchSignal.Changed first -> state.apply(signals.revisionOf(first));
                case WatchSignal.Bookmark(long revision, boolean end) -> state.advance(revision);
                case WatchSignal.Failed(var status) -> {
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

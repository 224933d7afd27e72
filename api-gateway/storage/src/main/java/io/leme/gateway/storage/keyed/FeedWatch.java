package io.leme.gateway.storage.keyed;

import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.format.NewValue;
import io.leme.gateway.storage.format.ObjectValues;
import io.leme.gateway.storage.watch.BufferedWatch;
import io.leme.gateway.storage.watch.ObjectChange;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A watch with its own feed from the key space: a slow reader slows down only that feed, and is
/// never disconnected.
///
/// The cache holds one such watch per type; the watches of clients are served by the cache.
final class FeedWatch implements ObjectWatch, KeySpace.Listener {
    private final StoredType type;
    private final BufferedWatch session;
    private final PageReader pages;
    private final Reader reader;
    private volatile KeySpace.@Nullable Feed feed;

    /// Who reads the watch.
    enum Reader {
        CLIENT,

        /// Has the previous states itself.
        CACHE,

        /// Lacks the previous states, and so can't go on without them.
        INDEX
    }

    private FeedWatch(StoredType type, BufferedWatch session, PageReader pages, Reader reader) {
        this.reader = reader;
        this.pages = pages;
        this.type = type;
        this.session = session;
    }

    static ObjectWatch open(
            KeySpace keys,
            StoredType type,
            WatchQuery query,
            PageReader pages,
            LongSupplier nanoTime) {
        List<ApiObject> items = List.of();
        long revision =
                switch (query.start()) {
                    case WatchQuery.Start.After(long after) -> after;
                    case WatchQuery.Start.Now _ -> keys.read(type.keyPrefix()).revision();
                    case WatchQuery.Start.WithState state -> {
                        ObjectPage page = pages.read(query.stateQuery(state.version()));
                        items = page.items();
                        yield page.resourceVersion();
                    }
                };
        BufferedWatch session = BufferedWatch.open(query, type.fields(), items, revision, nanoTime);
        return new FeedWatch(type, session, pages, Reader.CLIENT).openFeed(keys, revision);
    }

    /// As [io.leme.gateway.storage.ObjectStore#follow].
    static ObjectWatch follow(
            KeySpace keys,
            StoredType type,
            PageReader pages,
            long after,
            Reader reader,
            LongSupplier nanoTime) {
        WatchQuery query = WatchQuery.everythingAfter(after);
        var session = BufferedWatch.open(query, type.fields(), List.of(), after, nanoTime);
        return new FeedWatch(type, session, pages, reader).openFeed(keys, after);
    }

    private FeedWatch openFeed(KeySpace keys, long revision) {
        KeySpace.Feed opened = keys.feed(type.keyPrefix(), revision, this);
        feed = opened;
        Runnable unfollow =
                reader != Reader.CLIENT ? pages.values().ownWrites().follow() : () -> {};
        session.onEnd(() -> {
            unfollow.run();
            opened.close();
        });
        return this;
    }

    @Override
    public boolean needsPreviousValues() {
        return reader != Reader.CACHE;
    }

    @Override
    public WatchSignal next() throws InterruptedException {
        return session.next();
    }

    @Override
    public @Nullable WatchSignal poll() {
        return session.poll();
    }

    @Override
    public void requestProgress() {
        KeySpace.Feed open = feed;
        if (open != null) {
            open.requestProgress();
        }
    }

    @Override
    public boolean isConnected() {
        KeySpace.Feed open = feed;
        return open == null || open.isConnected();
    }

    @Override
    public String lineage() {
        KeySpace.Feed open = feed;
        return open == null ? "" : open.lineage();
    }

    @Override
    public void drain(Duration delay) {
        session.drain(delay);
    }

    @Override
    public void close() {
        session.close();
    }

    @Override
    public void onRevision(long revision, List<KeySpace.KeyChange> changes)
            throws InterruptedException {
        List<ObjectChange> decoded = new ArrayList<>(changes.size());
        try {
            for (KeySpace.KeyChange change : changes) {
                if (type.isObjectKey(change.key())) {
                    decoded.add(decode(change, revision));
                }
            }
        } catch (ApiException notNow) {
            session.fail(notNow.status());
            return;
        }
        session.put(decoded);
    }

    private ObjectChange decode(KeySpace.KeyChange change, long revision) {
        String key = change.key();
        ObjectValues values = pages.values();
        ApiObject now = null;
        if (change.after() != null) {
            pages.noteValue(change.after());
            NewValue own =
                    reader != Reader.CLIENT ? values.ownWrites().remove(key, change.after()) : null;
            now =
                    own == null
                            ? values.read(key, change.after(), revision).object()
                            : own.at(revision);
        }
        ApiObject then = null;
        if (change.before() != null && needsPreviousValues()) {
            then = values.read(key, change.before(), revision).object();
        } else if (reader == Reader.INDEX && !change.created()) {
            throw ApiErrors.expired("the previous value of " + key + " is compacted");
        }
        // The last state of a deleted object may not have been read, or may have been compacted.
        boolean known = then != null || now != null;
        return new ObjectChange(
                type.nameOf(key), known ? then : values.nameOnly(key, revision), now, revision);
    }

    @Override
    public void onProgress(long revision) throws InterruptedException {
        session.putProgress(revision);
    }

    @Override
    public void onEnd(StorageFailure why) {
        if (why.kind() == StorageFailure.Kind.FUTURE_REVISION) {
            session.fail(WatchSignal.Failed.OTHER_PAST);
            return;
        }

        ApiException error =
                why.kind() == StorageFailure.Kind.COMPACTED
                        ? ApiErrors.expired(
                                "The resourceVersion for the provided watch is too old.")
                        : ApiErrors.internal(why.text());
        session.fail(error.status());
    }
}

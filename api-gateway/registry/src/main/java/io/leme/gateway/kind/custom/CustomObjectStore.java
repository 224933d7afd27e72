package io.leme.gateway.kind.custom;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.WritePrecondition;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The objects of a custom kind in one served version. Selectors see them as clients do, and
/// watches belong to one generation of the definition.
///
/// No read hides a field that a newer definition has, because a client would write the object back
/// without it.
final class CustomObjectStore extends ConvertingStore {
    private final DefinitionGeneration generation;
    private final ConvertedSelection converted;
    private final CustomResourceCodec codec;

    /// Lists are not older than this, so that a watch can follow each.
    private final long firstRevision;

    CustomObjectStore(
            ObjectStore stored, DefinitionGeneration generation, ConvertedSelection converted) {
        this(stored, generation, converted, generation.firstRevision());
    }

    private CustomObjectStore(
            ObjectStore stored,
            DefinitionGeneration generation,
            ConvertedSelection converted,
            long firstRevision) {
        super(stored, converted.codec());
        this.generation = generation;
        this.converted = converted;
        this.codec = converted.codec();
        this.firstRevision = firstRevision;
    }

    @Override
    public Optional<ApiObject> get(NamespacedName name, ReadVersion version) {
        Optional<ApiObject> stored = delegate.get(name, version);
        Optional<ApiObject> served = stored.map(codec::toServed);
        stored.ifPresent(codec::doubts);
        codec.resolveDoubts(delegate);
        return served;
    }

    @Override
    public ObjectPage list(ListQuery query) {
        ObjectPage page = select(query);
        codec.resolveDoubts(delegate);
        return page;
    }

    private ObjectPage select(ListQuery query) {
        SelectionPredicate selection = query.selection();
        ReadVersion version = inGeneration(query.version());
        long limit =
                query.version() instanceof ReadVersion.Any && firstRevision > 0 && query.limit() > 0
                        ? ListQuery.ANY_PAGE_SIZE
                        : query.limit();
        if (!converted.isNeededFor(selection)) {
            ObjectPage page =
                    super.list(
                            new ListQuery(
                                    selection.withReading(codec.decoder()),
                                    version,
                                    limit,
                                    query.continueToken()));
            // The list may have met an object that a migration has missed.
            if (!converted.isNeededFor(selection)) {
                return page;
            }
        }
        return converted.list(
                delegate, new ListQuery(selection, version, limit, query.continueToken()));
    }

    private ReadVersion inGeneration(ReadVersion version) {
        long oldest =
                switch (version) {
                    case ReadVersion.Any _ -> 0;
                    case ReadVersion.NotOlderThan(long revision) -> revision;
                    case ReadVersion.MostRecent _, ReadVersion.Exact _ -> firstRevision;
                };
        return oldest < firstRevision ? new ReadVersion.NotOlderThan(firstRevision) : version;
    }

    @Override
    public ObjectWatch watch(WatchQuery query) {
        codec.resolveDoubts(delegate);
        return new GenerationWatch(query);
    }

    @Override
    public ObjectStore withPrecondition(WritePrecondition precondition) {
        return new CustomObjectStore(
                delegate.withPrecondition(precondition), generation, converted, firstRevision);
    }

    @Override
    public ObjectStore at(long revision, Runnable onUnreadable) {
        return new CustomObjectStore(
                delegate.at(revision, onUnreadable), generation, converted.ofPast(), 0);
    }

    /// Ends with its generation. If the next one serves the objects in another form, it can't be
    /// resumed, so that its client lists again.
    private final class GenerationWatch implements ObjectWatch {
        private final SelectionPredicate selection;
        private final boolean blocks = codec.mayBlock();
        private final boolean selects;
        private final ObjectWatch stored;

        /// If set, replaces all further signals.
        private @Nullable WatchSignal last;

        GenerationWatch(WatchQuery query) {
            selection = query.selection();
            selects = blocks && converted.isNeededFor(selection);
            WatchQuery.Start start = query.start();
            if (start instanceof WatchQuery.Start.WithState(var version, boolean endBookmark)) {
                start = new WatchQuery.Start.WithState(inGeneration(version), endBookmark);
            }
            stored =
                    delegate.watch(
                            new WatchQuery(
                                    selects
                                            ? selection.byKey()
                                            : selection.withReading(codec.decoder()),
                                    start,
                                    query.bookmarks(),
                                    query.lifetime()));
            generation.add(stored);
            if (start instanceof WatchQuery.Start.After(long after) && after < firstRevision) {
                last =
                        new WatchSignal.Failed(
                                ApiErrors.tooOldResourceVersion(after, firstRevision).status());
            }
        }

        @Override
        public WatchSignal next() throws InterruptedException {
            while (last == null) {
                WatchSignal signal = served(stored.next());
                if (signal != null) {
                    return signal;
                }
            }
            return end(last);
        }

        @Override
        public @Nullable WatchSignal poll() {
            while (last == null) {
                WatchSignal ready = stored.poll();
                WatchSignal signal = ready == null ? null : served(ready);
                if (ready == null || signal != null) {
                    return signal;
                }
            }
            return end(last);
        }

        /// Null for a signal that the client does not get.
        private @Nullable WatchSignal served(WatchSignal signal) {
            return switch (signal) {
                case WatchSignal.Changed change ->
                        change.object().resourceVersion() > generation.lastRevision()
                                ? end(new WatchSignal.Ended())
                                : event(change);
                case WatchSignal.Bookmark bookmark ->
                        generation.isOver() && !bookmark.initialEventsEnd() ? null : bookmark;
                case WatchSignal.Failed _, WatchSignal.Ended _ -> end(signal);
            };
        }

        private @Nullable WatchSignal event(WatchSignal.Changed change) {
            try {
                WatchSignal.Changed event =
                        selects ? converted.event(change, selection) : convert(change);
                if (change.type() != WatchSignal.ChangeType.DELETED
                        && codec.doubts(change.object())) {
                    // The store can't be asked on an event loop. The client's next request does
                    // that.
                    throw ApiErrors.expired("the definition of the object may have changed");
                }
                return event;
            } catch (ApiException failure) {
                return end(new WatchSignal.Failed(failure.status()));
            }
        }

        private WatchSignal.Changed convert(WatchSignal.Changed change) {
            if (!blocks && codec.needsWebhook(change.object())) {
                // This may be an event loop. The client's next watch gets a thread.
                throw ApiErrors.expired("the version of an object is not in status.storedVersions");
            }
            ApiObject object = codec.toServed(change.object());
            return object.equals(change.object())
                    ? change
                    : new WatchSignal.Changed(change.type(), object);
        }

        private WatchSignal end(WatchSignal signal) {
            close();
            last = new WatchSignal.Ended();
            return signal;
        }

        @Override
        public boolean whenReady(Runnable ready) {
            return !blocks && stored.whenReady(ready);
        }

        @Override
        public long nanosToNext() {
            return stored.nanosToNext();
        }

        @Override
        public void requestProgress() {
            stored.requestProgress();
        }

        @Override
        public void close() {
            generation.remove(stored);
            stored.close();
        }
    }
}

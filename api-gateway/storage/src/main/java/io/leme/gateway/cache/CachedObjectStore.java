package io.leme.gateway.cache;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.cache.index.IndexedObjects;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadErrors;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.UpdateOutcome;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WritePrecondition;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// An object store that serves lists and watches from memory or an index, and forwards everything
/// else to the store below.
final class CachedObjectStore implements ObjectStore, AutoCloseable {
    private static final ListQuery READABLE =
            ListQuery.mostRecent(SelectionPredicate.EVERYTHING.with(OnUnreadable.SKIP));

    private final ObjectStore below;

    private final CacheSettings settings;
    private final WatchCache state;
    private final Reflector reflector;
    private final CachedPages pages;
    private final RequestCharges charges;

    private CachedObjectStore(
            ObjectStore below, CacheSettings settings, Reflector reflector, CachedPages pages) {
        this.below = below;
        this.settings = settings;
        this.state = pages.cache();
        this.reflector = reflector;
        this.pages = pages;
        this.charges = pages.charges();
    }

    /// Creates the cache of a type and starts to fill it.
    static CachedObjectStore open(
            ObjectStore below,
            StoredType type,
            CacheSettings settings,
            CacheMemory memory,
            LargeTypes largeTypes) {
        WatchCache state = memory.open(type, settings, below);
        var reflector = new Reflector(below, type, state, settings, largeTypes);
        reflector.start();
        var pages = new CachedPages(state, new RequestCharges(type, state, memory));
        return new CachedObjectStore(below, settings, reflector, pages);
    }

    /// Releases what expired continue tokens have needed.
    void expirePages() {
        state.objects().pages().expire(charges.memory().nanoTime());
        indexed().ifPresent(large -> large.keeper().sweep(charges.memory().nanoTime()));
    }

    /// Empty while the objects are on the heap.
    Optional<IndexedObjects> indexed() {
        return Optional.ofNullable(state.indexed());
    }

    /// Ends the watches if the cache has been cut off from the store for too long, so that their
    /// clients try another gateway. To be called every few seconds.
    void endWatchesIfCutOff() {
        if (reflector.checkCutOff(charges.memory().nanoTime())) {
            state.close();
        }
    }

    /// Whether the cache has been filled.
    boolean isReady() {
        return state.revision() > 0;
    }

    StoredType type() {
        return charges.type();
    }

    GroupResource resource() {
        return type().resource();
    }

    /// Waits briefly until the cache has every change up to a revision. If the store reports no
    /// progress, the cache is compared with a list.
    boolean confirm(long revision) {
        if (below.supportsProgress()) {
            return await(revision);
        }
        ObjectPage stored = below.list(READABLE);
        return await(Math.max(1, stored.newestVersion()))
                && state.read(at -> stored.isReachedBy(at, (int) readableCount()));
    }

    private long readableCount() {
        IndexedObjects large = state.indexed();
        return large == null
                ? state.size() - state.unreadable().size()
                : large.status().objects() - large.status().unreadable();
    }

    /// All objects that can be read, as far as the cache has come.
    ObjectPage all() {
        return list(new ListQuery(READABLE.selection(), new ReadVersion.Any(), 0, ""));
    }

    /// Reads from the heap, unless the type is large or has become so meanwhile.
    private <T> T read(Supplier<T> fromHeap, Function<IndexedReads, T> fromIndex) {
        IndexedObjects large = state.indexed();
        if (large == null) {
            T result = fromHeap.get();
            large = state.indexed();
            if (large == null) {
                return result;
            }
        }
        return fromIndex.apply(readsOf(large));
    }

    private IndexedReads readsOf(IndexedObjects large) {
        return new IndexedReads(large, state, below, charges, settings, this::await);
    }

    @Override
    public long bytesIn(String namespace, ReadVersion version) {
        return read(
                () ->
                        isReady() && isFresh(version)
                                ? usage().getOrDefault(namespace, 0L)
                                : below.bytesIn(namespace, version),
                large -> large.bytesIn(namespace, version));
    }

    /// The bytes of the objects of each namespace, as far as they are known.
    Map<String, Long> usage() {
        return read(state.objects()::usage, large -> large.objects().usage());
    }

    @Override
    public boolean mayHave(ObjectReference reference) {
        return read(
                () -> !isReady() || state.objects().mayHave(reference),
                large -> large.mayHave(reference));
    }

    /// The error of a value that can't be read, if there is any.
    Optional<ApiObject.ReadError> firstReadError() {
        return state.unreadable().first();
    }

    boolean hasUnreadable(String namespace) {
        return read(() -> state.hasUnreadable(namespace), large -> large.hasUnreadable(namespace));
    }

    /// -1 while the cache is not filled.
    long objectCount() {
        return indexed()
                .map(IndexedObjects::status)
                .map(each -> each.remaining() < 0 ? -1 : each.objects() + each.remaining())
                .orElseGet(() -> isReady() ? (long) state.size() : -1);
    }

    WatchCache state() {
        return state;
    }

    void retryUnreadable() {
        reflector.retryUnreadable();
        indexed().ifPresent(large -> large.keeper().reseal());
    }

    /// Requests progress from the store, so that the revision of the cache stays current while no
    /// object changes.
    void requestProgress() {
        reflector.requestProgress();
    }

    @Override
    public Optional<ApiObject> get(NamespacedName name, ReadVersion version) {
        return read(() -> getCached(name, version), large -> large.get(name, version));
    }

    private Optional<ApiObject> getCached(NamespacedName name, ReadVersion version) {
        return switch (version) {
            case ReadVersion.MostRecent _, ReadVersion.Exact _ -> {
                Optional<ApiObject> cached = state.find(name);
                cached.ifPresent(each -> charges.read(each.jsonLength()));
                yield cached.isPresent()
                        ? below.get(name, version, cached.get())
                        : below.get(name, version);
            }
            case ReadVersion.Any any -> {
                requireReady();
                yield find(name);
            }
            case ReadVersion.NotOlderThan notOlder ->
                    isFresh(notOlder) ? find(name) : below.get(name, version);
        };
    }

    private Optional<ApiObject> find(NamespacedName name) {
        return state.find(name).map(ReadErrors::requireReadable);
    }

    @Override
    public ObjectPage list(ListQuery query) {
        return read(() -> listCached(query), large -> large.list(query));
    }

    private ObjectPage listCached(ListQuery query) {
        if (!query.continueToken().isEmpty()) {
            return pages.next(query, this::isRetained).orElseGet(() -> below.list(query));
        }
        return switch (query.version()) {
            case ReadVersion.Exact exact -> below.list(query);
            case ReadVersion.MostRecent most ->
                    isFresh(most)
                            ? pages.first(query.selection(), query.limit())
                            : below.list(query);
            case ReadVersion.Any any -> {
                requireReady();
                yield pages.first(query.selection(), 0);
            }
            case ReadVersion.NotOlderThan notOlder ->
                    isFresh(notOlder) ? pageOrStored(query) : below.list(query);
        };
    }

    @Override
    public ApiObject create(NamespacedName name, ObjectNode object, List<WriteGuard> guards) {
        charges.requireRoomForObject();
        return below.create(name, object, guards);
    }

    @Override
    public String key(NamespacedName name) {
        return below.key(name);
    }

    @Override
    public UpdateOutcome guaranteedUpdate(NamespacedName name, ObjectUpdate update) {
        Optional<ApiObject> cached = read(() -> state.find(name), large -> large.guess(name));
        ObjectUpdate checked = charges.withinRoom(update);
        return charges.write(
                cached,
                () ->
                        cached.isPresent()
                                ? below.guaranteedUpdate(name, cached.get(), checked)
                                : below.guaranteedUpdate(name, checked));
    }

    @Override
    public void deleteUnreadable(NamespacedName name, boolean dryRun) {
        below.deleteUnreadable(name, dryRun);
    }

    /// Shares the cache.
    @Override
    public ObjectStore withPrecondition(WritePrecondition precondition) {
        return new CachedObjectStore(
                below.withPrecondition(precondition), settings, reflector, pages);
    }

    @Override
    public void confirmDefinition() {
        below.confirmDefinition();
    }

    @Override
    public ObjectStore at(long revision, Runnable onUnreadable) {
        return below.at(revision, onUnreadable);
    }

    @Override
    public boolean supportsProgress() {
        return below.supportsProgress();
    }

    @Override
    public long currentRevision() {
        return below.currentRevision();
    }

    @Override
    public ObjectWatch watch(WatchQuery query) {
        requireReady();
        if (reflector.isCutOff()) {
            throw ApiErrors.serviceUnavailable(
                    "the gateway is cut off from the changes of the store");
        }
        charges.requireRoomForWatch();
        return switch (query.start()) {
            case WatchQuery.Start.After(long revision) -> state.watchAfter(query, revision);
            case WatchQuery.Start.Now now -> state.watchNow(query);
            case WatchQuery.Start.WithState(ReadVersion version, boolean endBookmark) ->
                    watchWithState(query, version);
        };
    }

    private ObjectWatch watchWithState(WatchQuery query, ReadVersion version) {
        Optional<ObjectWatch> fromHeap = Optional.empty();
        if (state.indexed() == null) {
            fromHeap =
                    isFresh(version)
                            ? state.watchWithState(query)
                            : Optional.of(
                                    state.watchAfterState(
                                            query, below.list(query.stateQuery(version))));
        }
        return fromHeap.orElseGet(() ->
                state.watchWithPages(
                        query, readsOf(indexed().orElseThrow()).stateRevision(query, version)));
    }

    @Override
    public void close() {
        reflector.close();
        state.close();
    }

    /// Lists from memory if the result fits into one page, else from the store. Later pages may
    /// come from the store, which may already have compacted the revision that the cache of a quiet
    /// type is at; so the first page has to come from there too.
    private ObjectPage pageOrStored(ListQuery query) {
        ObjectPage page = pages.first(query.selection(), query.limit());
        return page.continueToken().isEmpty() ? page : below.list(query);
    }

    /// Whether the store has not compacted a revision. It is asked for a range without keys.
    private boolean isRetained(long revision) {
        try {
            below.list(
                    new ListQuery(
                            SelectionPredicate.NOTHING, new ReadVersion.Exact(revision), 1, ""));
            return true;
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.EXPIRED);
            return false;
        }
    }

    /// Whether the cache is as fresh as required, after a short wait if necessary. If it is not,
    /// the store below answers; it also creates the error for revisions that do not exist yet.
    private boolean isFresh(ReadVersion version) {
        return switch (version) {
            case ReadVersion.Any any -> true;
            case ReadVersion.MostRecent most ->
                    below.supportsProgress() && await(below.currentRevision());
            case ReadVersion.NotOlderThan(long revision) -> await(revision);
            case ReadVersion.Exact exact -> false;
        };
    }

    /// @throws ApiException TooManyRequests while the type is being read for the first time
    private void requireReady() {
        if (!isReady() && !await(1)) {
            throw ApiErrors.tooManyRequests("storage is (re)initializing", 1);
        }
    }

    private boolean await(long revision) {
        try {
            return state.await(
                    revision,
                    settings.freshWait(),
                    settings.progressEvery(),
                    reflector::requestProgress);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();

            throw new ApiException(
                    ApiErrors.timeout("the request was cancelled").status(), stopped);
        }
    }
}

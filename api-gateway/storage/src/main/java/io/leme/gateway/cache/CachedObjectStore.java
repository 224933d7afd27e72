package io.leme.gateway.cache;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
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
import java.util.Optional;

/// An object store that serves lists and watches from memory and forwards everything else to the
/// store below.
final class CachedObjectStore implements ObjectStore, AutoCloseable {
    private static final ListQuery READABLE =
            ListQuery.mostRecent(SelectionPredicate.EVERYTHING.with(OnUnreadable.SKIP));

    /// No namespace has this name.
    private static final SelectionPredicate NOTHING = SelectionPredicate.namespace("-");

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
            TextEviction eviction) {
        WatchCache state = memory.open(type, settings, below);
        eviction.add(state);
        var reflector = new Reflector(below, type, state, settings, eviction);
        reflector.start();
        var pages = new CachedPages(state, new RequestCharges(type, state, memory));
        return new CachedObjectStore(below, settings, reflector, pages);
    }

    /// Releases the snapshots of expired paginated lists.
    void expirePages() {
        state.objects().pages().expire(charges.memory().nanoTime());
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
    ///
    /// @return the cached objects; empty if the cache lags
    Optional<ObjectPage> confirm(long revision) {
        if (below.supportsProgress()) {
            return await(revision) ? Optional.of(all()) : Optional.empty();
        }
        ObjectPage stored = below.list(READABLE);
        return await(Math.max(1, stored.newestVersion()))
                ? Optional.of(all())
                        .filter(cached ->
                                stored.isReachedBy(cached.resourceVersion(), cached.items().size()))
                : Optional.empty();
    }

    private ObjectPage all() {
        return pages.first(READABLE.selection(), 0);
    }

    /// The error of a value that can't be read, if there is any.
    Optional<ApiObject.ReadError> firstReadError() {
        return state.unreadable().first();
    }

    boolean hasUnreadable(String namespace) {
        return state.hasUnreadable(namespace);
    }

    /// -1 while the cache is not filled.
    long objectCount() {
        return isReady() ? state.size() : -1;
    }

    WatchCache state() {
        return state;
    }

    void retryUnreadable() {
        reflector.retryUnreadable();
    }

    /// Requests progress from the store, so that the revision of the cache stays current while no
    /// object changes.
    void requestProgress() {
        reflector.requestProgress();
    }

    @Override
    public Optional<ApiObject> get(NamespacedName name, ReadVersion version) {
        return switch (version) {
            case ReadVersion.MostRecent _, ReadVersion.Exact _ -> {
                Optional<ApiObject> cached = state.find(name);
                cached.ifPresent(charges::read);
                yield cached.filter(ApiObject::hasText).isPresent()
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
        Optional<ApiObject> cached = state.find(name).map(ReadErrors::requireReadable);
        return cached.isEmpty() || cached.get().hasText()
                ? cached
                : get(name, new ReadVersion.MostRecent());
    }

    @Override
    public ObjectPage list(ListQuery query) {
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
        Optional<ApiObject> cached = state.find(name);
        ObjectUpdate checked = charges.withinRoom(update);
        return charges.write(
                cached,
                () ->
                        cached.filter(ApiObject::hasText).isPresent()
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
                    isFresh(version)
                            ? state.watchWithState(query)
                            : state.watchAfterState(query, below.list(query.stateQuery(version)));
        };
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
            below.list(new ListQuery(NOTHING, new ReadVersion.Exact(revision), 1, ""));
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

package io.leme.gateway.cache;

import io.leme.gateway.cache.index.IndexedObjects;
import io.leme.gateway.storage.ContinueToken;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.PageContent;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchQuery;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/// Serves the reads of a large type, from its index where that helps and else from the store.
///
/// Only a selector across namespaces has to wait for the index, because the store would have to
/// send the whole type.
///
/// Threads: any, but no event loop.
///
/// @param await waits briefly until the cache has reached a revision
record IndexedReads(
        IndexedObjects objects,
        WatchCache cache,
        ObjectStore below,
        RequestCharges charges,
        CacheSettings settings,
        LongPredicate await) {
    /// A namespace with more bytes is read as one range, instead of object by object.
    private static final long SMALL_NAMESPACE_BYTES = 64 * 1024;

    /// A request waits for an index that lacks no more objects than this.
    private static final long AWAITED_OBJECTS = 20_000;

    /// For `Retry-After`, which is an estimate of the remaining time up to a few seconds.
    private static final long OBJECTS_PER_SECOND = 50_000;

    private static final int MAX_RETRY_SECONDS = 5;
    private static final Duration INDEX_POLL = Duration.ofMillis(5);

    Optional<ApiObject> get(NamespacedName name, ReadVersion version) {
        long reached = cache.revision();
        Optional<IndexedObjects.Stamp> stamp =
                reached >= cache.floor() ? objects.stamp(name, reached) : Optional.empty();
        Optional<ApiObject> hot = objects.findHot(name);
        boolean fresh =
                switch (version) {
                    case ReadVersion.Any _ -> true;
                    case ReadVersion.NotOlderThan(long revision) -> reached >= revision;
                    case ReadVersion.MostRecent _, ReadVersion.Exact _ -> false;
                };
        if (fresh
                && stamp.isPresent()
                && stamp.get().version() == hot.map(ApiObject::resourceVersion).orElse(0L)) {
            return hot;
        }
        stamp.ifPresent(each -> charges.read(each.bytes()));
        return objects.keepHot(() ->
                hot.isPresent() ? below.get(name, version, hot.get()) : below.get(name, version));
    }

    /// A state with which an update can begin, and which may be outdated.
    Optional<ApiObject> guess(NamespacedName name) {
        return objects.findHot(name).or(() -> get(name, new ReadVersion.Any()));
    }

    ObjectPage list(ListQuery query) {
        SelectionPredicate selection = query.selection();
        if (selection.isWholeScope()) {
            boolean small =
                    !selection.namespace().isEmpty()
                            && query.takesAnyPage()
                            && query.version() instanceof ReadVersion.Any
                            && objects.usage().getOrDefault(selection.namespace(), 0L)
                                    <= SMALL_NAMESPACE_BYTES;
            return (small && isCaughtUp() ? fromIndex(query) : Optional.<ObjectPage>empty())
                    .orElseGet(() -> below.list(query));
        }
        if (needsIndex(selection)) {
            requireIndex();
        }
        return (isCaughtUp() ? fromIndex(query) : Optional.<ObjectPage>empty())
                .orElseGet(() -> fromStore(query));
    }

    /// Empty if the index does not answer for the revision, or if the store has to report an error.
    private Optional<ObjectPage> fromIndex(ListQuery query) {
        ReadVersion version = versionOf(query);
        long wanted =
                switch (version) {
                    case ReadVersion.Any _ -> 0;
                    case ReadVersion.MostRecent _ -> below.currentRevision();
                    case ReadVersion.NotOlderThan(long revision) -> revision;
                    case ReadVersion.Exact(long revision) -> revision;
                };
        if (!reaches(Math.max(wanted, objects.status().oldest()))) {
            return Optional.empty();
        }
        boolean exact = version instanceof ReadVersion.Exact;
        boolean mayBeOld = !exact && !(version instanceof ReadVersion.MostRecent);
        try {
            if (exact) {
                // So that a revision expires alike, whether or not its objects are hot.
                var _ = objects.source().read(List.of(""), wanted);
            }
            Optional<ObjectPage> page =
                    objects.list(query, exact ? wanted : cache.revision(), query.start());
            if (!mayBeOld || page.filter(each -> !each.continueToken().isEmpty()).isEmpty()) {
                return page;
            }
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.EXPIRED);
        }
        // The revision of a quiet type may be compacted, now or before the next page.
        return mayBeOld
                ? fromIndex(
                        new ListQuery(
                                query.selection(), new ReadVersion.MostRecent(), query.limit(), ""))
                : Optional.empty();
    }

    private static ReadVersion versionOf(ListQuery query) {
        if (query.continueToken().isEmpty()) {
            return query.version();
        }
        long revision = ContinueToken.parse(query.continueToken()).revision();
        return revision == ContinueToken.NEWEST
                ? new ReadVersion.MostRecent()
                : new ReadVersion.Exact(revision);
    }

    private ObjectPage fromStore(ListQuery query) {
        SelectionPredicate selection = query.selection();
        if (!selection.namespace().isEmpty()) {
            return below.list(query);
        }
        // The empty list of another namespace has the revision, or the error, of this one.
        long revision =
                below.list(query.withSelection(SelectionPredicate.NOTHING)).resourceVersion();
        if (isOneOfCluster(selection) && query.continueToken().isEmpty()) {
            var page = new PageContent(charges.type(), query);
            objects.source()
                    .read(List.of(selection.name().orElseThrow()), revision)
                    .forEach(page::offer);
            return page.last(revision);
        }
        if (!(versionOf(query) instanceof ReadVersion.Exact) && below.supportsProgress()) {
            throw notIndexed();
        }
        return below.list(query);
    }

    /// The revision at which a watch reads its initial state.
    long stateRevision(WatchQuery query, ReadVersion version) {
        SelectionPredicate selection = query.selection();
        boolean selects =
                !selection.isWholeScope()
                        && (selection.namespace().isEmpty() || selection.name().isEmpty());
        if (selects && selection.namespace().isEmpty()) {
            requireIndex();
        }
        long revision =
                below.list(new ListQuery(SelectionPredicate.NOTHING, version, 1, ""))
                        .resourceVersion();
        if (selects
                && isCaughtUp()
                && !reaches(revision)
                && needsIndex(selection)
                && below.supportsProgress()) {
            throw notIndexed();
        }
        return revision;
    }

    long bytesIn(String namespace, ReadVersion version) {
        boolean fresh =
                isCaughtUp()
                        && reaches(
                                Math.max(
                                        objects.status().oldest(),
                                        version instanceof ReadVersion.Any
                                                ? 0
                                                : below.currentRevision()));
        return fresh
                ? objects.usage(namespace, cache.revision())
                        .orElseGet(() -> below.bytesIn(namespace, version))
                : below.bytesIn(namespace, version);
    }

    boolean mayHave(ObjectReference reference) {
        return !isCaughtUp() || objects.has(reference, cache.revision()).orElse(true);
    }

    /// @param namespace empty for all
    boolean hasUnreadable(String namespace) {
        IndexedObjects.Status status = objects.status();
        SelectionPredicate unreadable =
                SelectionPredicate.namespace(namespace)
                        .with(ObjectReference.UNREADABLE)
                        .with(OnUnreadable.REPORT);
        return (!status.isComplete() || status.unreadable() > 0)
                && !list(new ListQuery(unreadable, new ReadVersion.Any(), 1, "")).items().isEmpty();
    }

    private boolean needsIndex(SelectionPredicate selection) {
        return selection.namespace().isEmpty() && !isOneOfCluster(selection);
    }

    private boolean isOneOfCluster(SelectionPredicate selection) {
        return selection.namespace().isEmpty()
                && selection.name().isPresent()
                && objects.usage().containsKey("");
    }

    /// Whether the index is complete, and has the changes from before the gateway's start.
    private boolean isCaughtUp() {
        return objects.status().isComplete() && cache.revision() >= cache.floor();
    }

    private boolean reaches(long revision) {
        return cache.revision() >= revision || (below.supportsProgress() && await.test(revision));
    }

    /// @throws ApiException TooManyRequests unless the index is there in a moment
    private void requireIndex() {
        var limit = new WaitLimit(settings.freshWait());
        try {
            while (!objects.status().isComplete()
                    && objects.status().remaining() <= AWAITED_OBJECTS
                    && !limit.isOver()) {
                Thread.sleep(INDEX_POLL);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        if (!objects.status().isComplete()
                || (!reaches(cache.floor()) && below.supportsProgress())) {
            throw notIndexed();
        }
    }

    private ApiException notIndexed() {
        IndexedObjects.Status status = objects.status();
        return ApiErrors.tooManyRequests(
                ("the index of %s is being %s; requests for one namespace, and lists without a"
                                + " selector, work meanwhile")
                        .formatted(
                                charges.type().resource(),
                                status.remaining() > 0
                                        ? "built (%d of %d objects)"
                                                .formatted(
                                                        status.objects(),
                                                        status.objects() + status.remaining())
                                        : "brought up to date"),
                Math.clamp(status.remaining() / OBJECTS_PER_SECOND, 1, MAX_RETRY_SECONDS));
    }
}

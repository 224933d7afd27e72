package io.leme.gateway.cache.index;

import io.leme.gateway.storage.IndexSource;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.PageContent;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.watch.ObjectChange;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.NamespacedName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// The objects of a large type, as its index, the hot objects and the store supply them.
///
/// A method with a revision needs one that the cache has reached. Its result is empty if the index
/// does not answer for that revision.
///
/// Threads: one applies changes; any but an event loop may read.
public final class IndexedObjects {
    /// The texts that are read from the store at once.
    private static final long READ_BYTES = 2 << 20;

    /// The most objects whose last readable state is remembered.
    private static final int MAX_LAST_READABLE = 1000;

    private final StoredType type;
    private final IndexSource source;
    private final IndexKeeper keeper;
    private final HotObjects hot;

    /// The placeholders of the objects that have become unreadable.
    private final Map<NamespacedName, ApiObject> lastReadable = new HashMap<>();

    /// Stands for the type among the hot objects, until changes are missed.
    private volatile Object owner = new Object();

    /// How far the index is.
    ///
    /// @param remaining 0 when it is complete, and -1 before it is known
    /// @param oldest the first revision for which it answers
    public record Status(long objects, long remaining, long unreadable, long oldest) {
        private static final Status NONE = new Status(0, -1, 0, 0);

        public boolean isComplete() {
            return remaining == 0;
        }

        public double progress() {
            return remaining < 0 ? 0 : 1 - (double) remaining / Math.max(1, objects + remaining);
        }
    }

    public IndexedObjects(StoredType type, IndexSource source, IndexKeeper keeper, HotObjects hot) {
        this.type = type;
        this.source = source;
        this.keeper = keeper;
        this.hot = hot;
    }

    public IndexKeeper keeper() {
        return keeper;
    }

    public IndexSource source() {
        return source;
    }

    public Status status() {
        return keeper.ask(index -> index.progress.status()).orElse(Status.NONE);
    }

    /// The bytes of the objects of each namespace that the index has so far.
    public Map<String, Long> usage() {
        return keeper.ask(TypeIndex::usage).orElse(Map.of());
    }

    public Optional<Long> usage(String namespace, long revision) {
        return keeper.askAt(revision, index -> index.usage().getOrDefault(namespace, 0L));
    }

    /// Forgets all objects, and goes on with the changes after a revision.
    public void restartAt(long revision) {
        forget();
        keeper.restartAt(revision);
    }

    /// Releases the objects that are on the heap.
    public void forget() {
        Object old = owner;
        owner = new Object();
        hot.removeAll(old);
    }

    /// Applies all changes of a revision.
    ///
    /// @param signals with their previous states
    /// @param lineage of the store; empty if it is not known
    public List<ObjectChange> apply(List<WatchSignal.Changed> signals, String lineage) {
        List<ObjectChange> changes = signals.stream().map(this::changeOf).toList();
        keeper.apply(changes.getFirst().revision(), changes, lineage);
        return changes;
    }

    /// Watches keep the last readable state of an object, and their next event has to follow from
    /// it.
    private ObjectChange changeOf(WatchSignal.Changed signal) {
        ApiObject object = signal.object();
        NamespacedName name = object.name();
        boolean deleted = signal.type() == WatchSignal.ChangeType.DELETED;
        ApiObject before = lastReadable.remove(name);
        if (before == null) {
            before = deleted ? object : signal.previous();
        }
        ApiObject after = deleted ? null : object.withLastReadable(before).textOnly();
        if (after == null || after.readError() != null) {
            hot.remove(owner, name.path());
        } else {
            hot.put(owner, after);
        }
        if (after != null && after.readError() != null && before != null) {
            lastReadable.put(name, after);
        }
        return new ObjectChange(name, before, after, object.resourceVersion());
    }

    /// Forgets the last readable states if there are too many.
    ///
    /// @return whether it did, so that the watches have to end
    public boolean dropExcessPlaceholders() {
        boolean excess = lastReadable.size() > MAX_LAST_READABLE;
        if (excess) {
            lastReadable.clear();
        }
        return excess;
    }

    /// A state of an object that may be outdated.
    public Optional<ApiObject> findHot(NamespacedName name) {
        return Optional.ofNullable(hot.find(owner, name.path()));
    }

    /// Runs a read of the store, and keeps what it finds.
    public Optional<ApiObject> keepHot(Supplier<Optional<ApiObject>> read) {
        Object before = owner;
        Optional<ApiObject> found = read.get();
        found.ifPresent(object -> hot.put(before, object));
        return found;
    }

    /// The version and size of an object.
    ///
    /// @param version 0 if it does not exist
    public record Stamp(long version, int bytes) {}

    /// The state of an object at a revision or later.
    public Optional<Stamp> stamp(NamespacedName name, long revision) {
        return keeper.askAt(revision, index -> index.row(name.path()))
                .map(row -> new Stamp(row.version(), row.bytes()));
    }

    /// Whether any object may have had a reference at a revision.
    public Optional<Boolean> has(ObjectReference reference, long revision) {
        SelectionPredicate selection = SelectionPredicate.EVERYTHING.with(reference);
        return keeper.askAt(
                revision,
                index ->
                        !new IndexSearch(index, type, selection, revision, "")
                                .next(1, 1)
                                .isEmpty());
    }

    /// Reads a page of a list.
    ///
    /// @param start first path, relative to the namespace of the selection
    /// @throws ApiException Expired if the revision is compacted
    public Optional<ObjectPage> list(ListQuery query, long revision, String start) {
        return keeper.askAt(revision, index -> page(index, query, revision, start));
    }

    private ObjectPage page(TypeIndex index, ListQuery query, long revision, String start) {
        var search = new IndexSearch(index, type, query.selection(), revision, start);
        var page = new PageContent(type, query);
        int scopeLength =
                query.selection().namespace().isEmpty()
                        ? 0
                        : query.selection().namespace().length() + 1;
        while (true) {
            List<IndexSearch.Candidate> candidates =
                    search.next((int) Math.min(page.room(), IndexSource.MAX_READ), READ_BYTES);
            if (candidates.isEmpty()) {
                return page.last(revision);
            }
            for (ApiObject each : read(candidates, revision)) {
                if (each.readError() != null) {
                    index.noteUnreadable(each);
                }
                page.offer(each);
            }
            if (page.isFull()) {
                return search.next(1, 1).isEmpty()
                        ? page.last(revision)
                        : page.partial(
                                revision,
                                candidates.getLast().path().substring(scopeLength),
                                OptionalLong.empty());
            }
        }
    }

    private List<ApiObject> read(List<IndexSearch.Candidate> candidates, long revision) {
        Object before = owner;
        Map<String, ApiObject> found = new HashMap<>();
        List<String> missing = new ArrayList<>();
        long missingBytes = 0;
        for (IndexSearch.Candidate each : candidates) {
            ApiObject known = hot.find(before, each.path());
            long version = each.row().version();
            if (known != null && known.resourceVersion() == version && version <= revision) {
                found.put(each.path(), known);
            } else {
                missing.add(each.path());
                missingBytes += each.row().bytes();
            }
        }
        if (!missing.isEmpty()) {
            RequestMemory.requireWorkspace(2 * missingBytes);
            for (ApiObject each : source.read(missing, revision)) {
                found.put(each.name().path(), each);
                hot.put(before, each);
            }
        }
        return candidates.stream()
                .map(each -> found.get(each.path()))
                .filter(Objects::nonNull)
                .toList();
    }
}

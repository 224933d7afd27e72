package io.leme.gateway.cache.objects;

import io.leme.gateway.storage.BackgroundRead;
import io.leme.gateway.storage.ContinueToken;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadErrors;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// Reads the texts of stubs from the store.
///
/// It asks for the newest state first, because that is never compacted and is usually the requested
/// one.
///
/// Threads: any, but no event loop.
public final class StoredTexts {
    /// The texts that are read at once.
    public static final int BATCH_BYTES = 2 << 20;

    private static final int BATCH_OBJECTS = 500;
    private static final int CONCURRENT_READS = 16;

    /// A range is read if at least one in so many of its objects is needed.
    private static final int DENSITY = 4;

    private static final SelectionPredicate ALL =
            SelectionPredicate.EVERYTHING.with(OnUnreadable.REPORT);

    private final ObjectStore store;

    /// @param store without a cache
    public StoredTexts(ObjectStore store) {
        this.store = store;
    }

    /// The first objects of a list, at least one, with their texts.
    ///
    /// @param revision at which the objects were current
    /// @param contiguous whether they had no other keys between them
    /// @throws ApiException Expired if one has changed, and the revision is compacted
    public List<ApiObject> load(List<ApiObject> objects, long revision, boolean contiguous) {
        List<ApiObject> batch = new ArrayList<>(objects.subList(0, batchSize(objects)));
        if (contiguous && stubsOf(batch).size() > Math.max(1, batch.size() / DENSITY)) {
            Map<NamespacedName, ApiObject> newest = new HashMap<>();
            BackgroundRead.start(() ->
                            range(batch.getFirst().name(), batch.size(), ContinueToken.NEWEST))
                    .await()
                    .forEach(each -> newest.put(each.name(), each));
            batch.replaceAll(each -> {
                ApiObject stored = newest.get(each.name());
                return !each.hasText() && stored != null && isStateOf(each, stored) ? stored : each;
            });
        }
        List<Integer> stubs = stubsOf(batch);
        for (int from = 0; from < stubs.size(); from += CONCURRENT_READS) {
            Map<Integer, BackgroundRead<ApiObject>> reads = new HashMap<>();
            for (int index : stubs.subList(from, Math.min(stubs.size(), from + CONCURRENT_READS))) {
                ApiObject stub = batch.get(index);
                reads.put(
                        index,
                        BackgroundRead.start(
                                () -> load(stub.name(), stub.resourceVersion(), revision)));
            }
            reads.forEach((index, read) -> batch.set(index, read.await()));
        }
        return batch;
    }

    private static int batchSize(List<ApiObject> objects) {
        int size = 0;
        long bytes = 0;
        while (size < Math.min(objects.size(), BATCH_OBJECTS) && bytes < BATCH_BYTES) {
            bytes += objects.get(size++).jsonLength();
        }
        return size;
    }

    private static List<Integer> stubsOf(List<ApiObject> objects) {
        return IntStream.range(0, objects.size())
                .filter(index -> !objects.get(index).hasText())
                .boxed()
                .toList();
    }

    /// The same list for a single reader, whose texts are read a batch at a time as it goes on. The
    /// first batch is read at once, so a short list fails before its response has begun.
    public List<ApiObject> lazily(List<ApiObject> objects, long revision, boolean contiguous) {
        return new ListedTexts(objects, rest -> load(rest, revision, contiguous)).objects();
    }

    /// Like [#lazily], for a reader that may need none of the texts.
    public Iterator<ApiObject> onDemand(List<ApiObject> objects, long revision) {
        return new ListedTexts(objects, rest -> load(rest, revision, true)).from(0);
    }

    /// A stub of an object. Its text can be read as long as the store has that version.
    ApiObject stubOf(ApiObject object) {
        NamespacedName name = object.name();
        long version = object.resourceVersion();
        return object.withText(
                new AbsentText(
                        object.jsonLength(),
                        object.labelsJson(),
                        () -> load(name, version, version).json()));
    }

    private ApiObject load(NamespacedName name, long version, long revision) {
        return store.get(name, new ReadVersion.MostRecent())
                .filter(newest -> newest.resourceVersion() == version)
                .orElseGet(() -> loadReplaced(name, version, revision));
    }

    /// A version of an object that is not the newest any more.
    ///
    /// @param revision at which that version was current
    /// @throws ApiException Expired if the revision is compacted
    public ApiObject loadReplaced(NamespacedName name, long version, long revision) {
        List<ApiObject> found = List.of();
        try {
            found = range(name, 1, revision);
        } catch (ApiException failure) {
            // Its text is about a continue token, which the client has not sent.
            failure.throwUnless(StatusReason.EXPIRED);
        }
        return found.stream()
                .map(ReadErrors::requireReadable)
                .filter(each -> each.resourceVersion() == version && each.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        ApiErrors.expired(
                                "the store no longer has %s at resource version %d"
                                        .formatted(name, revision)));
    }

    private List<ApiObject> range(NamespacedName first, int count, long revision) {
        String token = new ContinueToken(revision, first.path()).encode();
        return store.list(new ListQuery(ALL, new ReadVersion.MostRecent(), count, token)).items();
    }

    private static boolean isStateOf(ApiObject stub, ApiObject stored) {
        return stored.resourceVersion() == stub.resourceVersion() && stored.readError() == null;
    }

    /// The texts of the stubs of one list, of which one batch is in memory at a time.
    ///
    /// Threads: any, but no event loop.
    private static final class ListedTexts {
        private final List<ApiObject> listed;
        private final UnaryOperator<List<ApiObject>> load;
        private List<ApiObject> batch = List.of();
        private int batchFrom;

        /// @param load returns the first objects of a list with their texts
        ListedTexts(List<ApiObject> listed, UnaryOperator<List<ApiObject>> load) {
            this.listed = listed;
            this.load = load;
        }

        List<ApiObject> objects() {
            List<ApiObject> objects = new ArrayList<>(load.apply(listed));
            from(objects.size()).forEachRemaining(objects::add);
            return objects;
        }

        Iterator<ApiObject> from(int first) {
            Iterator<ApiObject> rest = listed.subList(first, listed.size()).iterator();
            return IntStream.range(first, listed.size())
                    .mapToObj(index -> readable(rest.next(), index))
                    .iterator();
        }

        private ApiObject readable(ApiObject object, int index) {
            return object.hasText()
                    ? object
                    : object.withText(
                            new AbsentText(
                                    object.jsonLength(), object.labelsJson(), () -> text(index)));
        }

        private synchronized byte[] text(int index) {
            if (index < batchFrom || index >= batchFrom + batch.size()) {
                batch = List.of();
                batch = load.apply(listed.subList(index, listed.size()));
                batchFrom = index;
            }
            return batch.get(index - batchFrom).json();
        }
    }
}

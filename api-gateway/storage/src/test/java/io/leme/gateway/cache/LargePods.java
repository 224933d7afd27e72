package io.leme.gateway.cache;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.gateway.storage.StorageSamples.selection;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.PagedList;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// A store of pods, and one gateway after another whose cache reads them through an index.
final class LargePods implements AutoCloseable {
    static final StoredType TYPE =
            new StoredType(
                            new GroupResource("", "pods"),
                            new GroupVersionKind("", "v1", "Pod"),
                            "/registry/pods/",
                            (object, field) -> object.at("/" + field.replace('.', '/')).asText(""))
                    .withFieldLabels(() -> List.of("spec.nodeName"));

    static final ReadVersion NEWEST = new ReadVersion.MostRecent();

    final HeapKeySpace keys = new HeapKeySpace();
    final ObjectStore below = keys.objectStore(TYPE);
    final AtomicLong nanos = new AtomicLong();

    /// The keys that the cache has read in ranges.
    final AtomicLong scanned = new AtomicLong();

    /// Runs before each of those ranges.
    volatile Runnable beforeRange = () -> {};

    /// Runs before each count, with its revision.
    volatile LongConsumer beforeCount = _ -> {};

    /// For which the scans of the next gateway wait.
    CountDownLatch started = new CountDownLatch(0);

    MemoryBudget budget;
    CachedObjectStores stores;
    ObjectStore cache;

    void start(Optional<Path> folder, IndexSettings.Threshold threshold) {
        budget = new MemoryBudget(4 << 20, System::nanoTime);
        scanned.set(0);
        stores =
                new CachedObjectStores(
                        type -> new KeyObjectStore(observed(), type, System::nanoTime),
                        new CacheSettings(
                                8,
                                Duration.ofMinutes(4),
                                Duration.ofMillis(10),
                                Duration.ofMillis(1),
                                Duration.ofMillis(20)),
                        new IndexSettings(folder, threshold, started),
                        budget,
                        nanos::get);
        cache = stores.open(TYPE);
        eventually(stores::isReady);
    }

    void start(Path folder) {
        start(Optional.of(folder), IndexSettings.Threshold.NONE);
    }

    private KeySpace observed() {
        return (KeySpace)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {KeySpace.class},
                        (_, method, arguments) -> {
                            boolean scan =
                                    method.getName().equals("range") && (long) arguments[2] > 1;
                            if (scan) {
                                beforeRange.run();
                            } else if (method.getName().equals("range")) {
                                beforeCount.accept((long) arguments[3]);
                            }
                            try {
                                Object result = method.invoke(keys, arguments);
                                scanned.addAndGet(
                                        scan ? ((KeySpace.Found) result).entries().size() : 0);
                                return result;
                            } catch (java.lang.reflect.InvocationTargetException failed) {
                                throw failed.getCause();
                            }
                        });
    }

    void awaitIndex() {
        eventually(() -> stores.indexProgress().getOrDefault(TYPE.resource(), 0.0) == 1);
    }

    /// Creates pods in three namespaces, with ten values of the label `app` and seven nodes.
    void fill(int count) {
        for (int i = 0; i < count; i++) {
            put(
                    "n" + i % 3 + "/p" + i,
                    "\"app\":\"application-" + i % 10 + "\"",
                    "machine-" + i % 7,
                    "");
        }
    }

    /// @param labels the members of a JSON object
    /// @param owner its uid; empty for none
    void put(String path, String labels, String node, String owner) {
        NamespacedName name = TYPE.nameOf(TYPE.keyPrefix() + path);
        String json =
                """
                {"kind":"Pod","apiVersion":"v1","metadata":{"name":"%s","namespace":"%s",\
                "labels":{%s},"ownerReferences":[%s]},"spec":{"nodeName":"%s"}}\
                """
                        .formatted(
                                name.name(),
                                name.namespace(),
                                labels,
                                owner.isEmpty() ? "" : "{\"uid\":\"" + owner + "\"}",
                                node);
        putValue(path, json.getBytes(StandardCharsets.UTF_8));
    }

    void putValue(String path, byte[] value) {
        synchronized (keys) {
            keys.put(TYPE.keyPrefix() + path, value, version(path));
        }
    }

    void delete(String path) {
        synchronized (keys) {
            if (version(path) > 0) {
                keys.delete(TYPE.keyPrefix() + path, version(path), List.of());
            }
        }
    }

    private long version(String path) {
        return keys.read(TYPE.keyPrefix() + path)
                .first()
                .map(KeySpace.Entry::modRevision)
                .orElse(0L);
    }

    /// Compares all pages of a list with the store's own answer.
    void assertListsLikeTheStore(SelectionPredicate selection, ReadVersion version, int limit) {
        var query = new ListQuery(selection, version, limit, "");
        var pages = new PagedList(cache.list(query), token -> cache.list(query.from(token)));
        var exact = new ReadVersion.Exact(pages.first().resourceVersion());

        assertThat(texts(pages.stream()))
                .as("%s at %s", selection, exact)
                .isEqualTo(
                        texts(below.list(new ListQuery(selection, exact, 0, "")).items().stream()));
    }

    void assertSelectorsAreRight() {
        assertListsLikeTheStore(selection("", "app=application-3", ""), NEWEST, 7);
        assertListsLikeTheStore(
                selection("", "app!=application-3", "spec.nodeName=machine-2"), NEWEST, 0);
        assertThat(stores.objectCounts().get(TYPE.resource()))
                .isEqualTo(
                        below.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING))
                                .items()
                                .size());
        assertThat(cache.bytesIn("n1", NEWEST)).isEqualTo(below.bytesIn("n1", NEWEST));
    }

    private static List<String> texts(Stream<ApiObject> objects) {
        return objects.map(each -> new String(each.json(), StandardCharsets.UTF_8)).toList();
    }

    @Override
    public void close() {
        stores.close();
    }
}

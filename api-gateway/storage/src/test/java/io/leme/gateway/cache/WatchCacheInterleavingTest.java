package io.leme.gateway.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.fixtures.Interleavings;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StorageSamples;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.gateway.storage.watch.BufferedWatch;
import io.leme.gateway.storage.watch.ObjectChange;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.NamespacedName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The feed of the store, the reflector and a client meet in the watch cache. Revision 2 creates
/// the objects `a` and `b`, and revision 3 creates `c`.
@Tag("interleavings")
final class WatchCacheInterleavingTest {
    @Test
    void aListAndTheWatchAfterItHaveEachObjectOnce() {
        on(() -> new Cached().feed(2, "a", "b").feed(3, "c"))
                .thread(cached -> cached.reflect().reflect())
                .thread(cached -> cached.listAndWatch().poll())
                .explore(80);
    }

    @Test
    void aWatchThatBeginsWithTheStateHasEachObjectOnce() {
        on(() -> new Cached().feed(2, "a", "b").reflect().feed(3, "c"))
                .thread(Cached::reflect)
                .thread(cached -> cached.watchWithState().poll())
                .explore(80);
    }

    @Test
    void theReflectorGetsWholeRevisionsFromTheFeed() {
        on(() -> new Cached())
                .thread(cached -> cached.feed(2, "a", "b").feed(3, "c"))
                .thread(cached -> cached.reflect().listAndWatch().poll().reflect())
                .explore(40);
    }

    private static Interleavings<Cached> on(Supplier<Cached> caches) {
        return Interleavings.of(caches)
                .ignoring(
                        Values.class,
                        ApiObject.class,
                        NamespacedName.class,
                        ObjectReference.class,
                        SelectionPredicate.class,
                        MemoryBudget.class)
                .check(Cached::check);
    }

    /// A cache between the watch of the store and one client, which polls like an event loop.
    private static final class Cached {
        private final WatchQuery query = Values.query();
        private final BufferedWatch feed =
                BufferedWatch.open(query, (_, _) -> "", List.of(), 1, () -> 0);
        private final WatchRevisions signals = new WatchRevisions(feed);
        private final WatchCache cache =
                new CacheMemory(new MemoryBudget(12 << 20, System::nanoTime), () -> 0)
                        .open(Values.type(), CacheSettings.STANDARD, Values.store());
        private final List<ApiObject> received = new ArrayList<>();
        private ObjectWatch watch;
        private boolean woken;

        Cached() {
            try (var empty = cache.objects().replacement()) {
                cache.reset(1, empty::commit);
            }
        }

        Cached feed(long revision, String... names) {
            try {
                feed.put(Values.creations(revision, names));
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return this;
        }

        /// One step of [Reflector], whose virtual thread the checker can't control.
        Cached reflect() {
            try {
                cache.apply(signals.revisionOf((WatchSignal.Changed) signals.next()));
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return this;
        }

        Cached listAndWatch() {
            WatchCache.Snapshot list = cache.snapshot(query.selection());
            received.addAll(list.objects());
            return read(cache.watchAfter(query, list.revision()));
        }

        Cached watchWithState() {
            return read(cache.watchWithState(query).orElseThrow());
        }

        private Cached read(ObjectWatch opened) {
            watch = opened;
            watch.whenReady(() -> woken = true);
            return this;
        }

        Cached poll() {
            while (watch.poll() instanceof WatchSignal.Changed changed) {
                received.add(changed.object());
            }
            return this;
        }

        void check() {
            if (woken) {
                poll();
            }
            assertThat(received).map(object -> object.name().name()).containsExactly("a", "b", "c");
        }
    }

    private static final class Values {
        /// The check runs on the real clock, which is far ahead of the checker's.
        private static final Duration LIFETIME = Duration.ofDays(36_500);

        static StoredType type() {
            return StorageSamples.coreType("configmaps", "ConfigMap");
        }

        static ObjectStore store() {
            return new KeyObjectStore(new HeapKeySpace(), type(), System::nanoTime);
        }

        static WatchQuery query() {
            return new WatchQuery(
                    SelectionPredicate.EVERYTHING, new WatchQuery.Start.Now(), false, LIFETIME);
        }

        static List<ObjectChange> creations(long revision, String... names) {
            List<ObjectChange> changes = new ArrayList<>();
            for (String name : names) {
                ObjectNode tree = JsonNodeFactory.instance.objectNode();
                tree.putObject("metadata").put("name", name);
                ApiObject object = ApiObject.own(tree, revision);
                changes.add(new ObjectChange(object.name(), null, object, revision));
            }
            return changes;
        }
    }
}

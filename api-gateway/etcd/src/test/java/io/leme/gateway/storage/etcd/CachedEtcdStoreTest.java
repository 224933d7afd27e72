package io.leme.gateway.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.DeleteOptions;
import io.leme.client.kv.KeyRange;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.cache.PatientCaches;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The contract through cache, client and a real etcd.
class CachedEtcdStoreTest extends EtcdStoreContract {
    private CachedObjectStores stores;
    private ObjectStore store;

    @BeforeEach
    void open() {
        stores =
                new CachedObjectStores(
                        type ->
                                new KeyObjectStore(
                                        new EtcdKeySpace(client(), System::nanoTime),
                                        type,
                                        System::nanoTime),
                        PatientCaches.SETTINGS,
                        MemoryBudget.ofHeap(System::nanoTime),
                        System::nanoTime);
        store = stores.open(TYPE);
    }

    @AfterEach
    void close() {
        stores.close();
    }

    @Override
    protected ObjectStore store() {
        return store;
    }

    @Test
    void aListReachesRevisionsThatOtherTypesMade() {
        create("default", "a", "red");
        long others =
                client().kv()
                        .put(ByteSequence.utf8("/registry/other/x"), ByteSequence.utf8("{}"))
                        .revision();

        ObjectPage page = store.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING));

        assertThat(page.resourceVersion()).isGreaterThanOrEqualTo(others);
    }

    @Test
    void aListSeesAllChangesOfARevision() {
        for (int i = 0; i < 40; i++) {
            create("default", "object-" + i, "red");
        }
        KeyRange all = KeyRange.prefix(ByteSequence.utf8(TYPE.keyPrefix()));
        long deleted = client().kv().delete(all, DeleteOptions.standard()).revision();

        var version = new ReadVersion.NotOlderThan(deleted);
        ObjectPage page = store.list(new ListQuery(SelectionPredicate.EVERYTHING, version, 0, ""));

        assertThat(names(page)).isEmpty();
    }

    @Test
    void aWatchGoesOnWhenTheStoreWasGoneForAWhile() throws InterruptedException, IOException {
        ApiObject before = create("default", "a", "red");

        try (ObjectWatch watch =
                watchAfter(before.resourceVersion(), SelectionPredicate.EVERYTHING)) {
            paint("default", "a", "blue");
            assertThat(next(watch)).isEqualTo("MODIFIED default/a blue");
            etcd().restart();
            create("default", "b", "red");

            assertThat(next(watch)).isEqualTo("ADDED default/b red");
        }
        assertThat(names(store.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING))))
                .containsExactly("default/a", "default/b");
    }
}

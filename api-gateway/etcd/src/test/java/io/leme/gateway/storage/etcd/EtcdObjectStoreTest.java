package io.leme.gateway.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyValue;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import org.junit.jupiter.api.Test;

class EtcdObjectStoreTest extends EtcdStoreContract {
    @Override
    protected ObjectStore store() {
        return storeBelow("/registry");
    }

    @Test
    void objectsAreKeptAsCompactJsonUnderTheKeysOfKubernetes() {
        create("default", "a", "red");

        KeyValue stored =
                client().kv()
                        .get(ByteSequence.utf8("/registry/configmaps/default/a"))
                        .first()
                        .orElseThrow();

        assertThat(stored.value().toUtf8())
                .isEqualTo(
                        "{\"kind\":\"ConfigMap\",\"apiVersion\":\"v1\","
                                + "\"metadata\":{\"name\":\"a\","
                                + "\"namespace\":\"default\",\"labels\":{\"color\":\"red\"}}}");
    }

    @Test
    void anotherPrefixIsAnotherCluster() {
        ObjectStore other = storeBelow("/k8s");
        create("default", "a", "red");

        assertThat(other.get(new NamespacedName("default", "a"), new ReadVersion.MostRecent()))
                .isEmpty();
    }

    @Test
    void aWatchFromBeforeACompactionIsExpired() throws InterruptedException {
        ApiObject first = create("default", "a", "red");
        paint("default", "a", "blue");
        paint("default", "a", "green");
        compact();

        try (ObjectWatch watch =
                watchAfter(first.resourceVersion(), SelectionPredicate.EVERYTHING)) {
            assertThat(watch.next())
                    .isInstanceOfSatisfying(
                            WatchSignal.Failed.class,
                            failed -> assertThat(failed.status().reason()).isEqualTo("Expired"));
        }
    }

    private ObjectStore storeBelow(String prefix) {
        return new KeyObjectStore(
                new EtcdKeySpace(client(), System::nanoTime),
                TYPE.withRoot(prefix),
                System::nanoTime);
    }
}

package io.leme.gateway.storage.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StorageSamples;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import org.junit.jupiter.api.Test;

class WindowedKeySpaceTest {
    private static final StoredType MAPS = StorageSamples.coreType("configmaps", "ConfigMap");

    private final HeapKeySpace keys = new HeapKeySpace();
    private long oldest;
    private final ObjectStore store =
            new KeyObjectStore(new WindowedKeySpace(keys, () -> oldest), MAPS, System::nanoTime);
    private final long old = keys.touch("/other");

    @Test
    void listsAndWatchesFromBeforeTheWindowHaveExpiredButThePastHasNot() {
        keys.touch("/other");
        oldest = keys.touch("/other");

        assertThatThrownBy(() -> store.list(exact(old))).hasMessageContaining("too old");
        assertThatThrownBy(() -> store.changesAfter(old)).hasMessageContaining("too old");
        assertThat(store.list(exact(oldest)).resourceVersion()).isEqualTo(oldest);
        assertThat(
                        store.at(old, () -> {})
                                .list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING))
                                .resourceVersion())
                .isEqualTo(old);
    }

    @Test
    void aWindowAheadOfARestoredStoreRefusesNothing() {
        oldest = old + 100;

        assertThat(store.list(exact(old)).resourceVersion()).isEqualTo(old);
    }

    private static ListQuery exact(long revision) {
        return new ListQuery(SelectionPredicate.EVERYTHING, new ReadVersion.Exact(revision), 0, "");
    }
}

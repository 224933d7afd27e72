package io.leme.gateway.cache;

import java.util.Optional;

/// The same contract for a type that is read from the store and an index.
class IndexedObjectStoreTest extends CachedObjectStoreTest {
    @Override
    IndexSettings indexes() {
        return new IndexSettings(Optional.empty(), IndexSettings.Threshold.NONE);
    }
}

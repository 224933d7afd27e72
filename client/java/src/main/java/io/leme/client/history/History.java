package io.leme.client.history;

import io.leme.client.error.Await;
import java.util.concurrent.CompletableFuture;

/// Reads the history that the store has not compacted. Requests are linearizable, and are retried
/// and fail like the reads of [Kv][io.leme.client.kv.Kv].
public interface History {
    /// Finds a revision. Any authenticated user may.
    CompletableFuture<Location> locateAsync(Locator locator);

    /// Reads one page of changes. Needs the permission to read each range.
    CompletableFuture<ChangesPage> changesAsync(ChangesQuery query);

    default Location locate(Locator locator) {
        return Await.answer(locateAsync(locator));
    }

    /// Like [#locate], with the times at which this cluster has stored the revisions. A standby
    /// knows these also of revisions that it has copied late.
    default Location locateByArrival(Locator locator) {
        return locate(locator);
    }

    default ChangesPage changes(ChangesQuery query) {
        return Await.answer(changesAsync(query));
    }
}

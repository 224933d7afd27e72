package io.leme.client.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The answer to a [ChangesQuery].
///
/// @param revision the revision of the store
/// @param compactRevision changes up to and with this revision are gone
/// @param next where the next page begins; null on the last page. An empty page may have a next.
/// @param scanned how many changes the store has looked at
public record ChangesPage(
        long revision,
        long compactRevision,
        List<Change> changes,
        @Nullable Position next,
        long scanned) {
    public ChangesPage {
        changes = List.copyOf(changes);
    }
}

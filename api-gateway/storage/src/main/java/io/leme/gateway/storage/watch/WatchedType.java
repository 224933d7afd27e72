package io.leme.gateway.storage.watch;

import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.codec.ApiObject;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/// The sources of events for the watches of one cached type.
///
/// @param store below the cache
/// @param compact makes a state from the store as small as those of the cache
/// @param nanoTime of lifetimes and bookmarks
public record WatchedType(
        StoredType type,
        ChangeHistory history,
        ObjectStore store,
        UnaryOperator<ApiObject> compact,
        TextLoader texts,
        CatchUp catchUp,
        LongSupplier nanoTime) {
    /// Reads the texts of cached objects that have none in memory.
    @FunctionalInterface
    public interface TextLoader {
        /// The first of some objects, at least one, with their texts.
        ///
        /// @param revision at which the objects were current
        /// @param contiguous whether they had no other keys between them
        List<ApiObject> load(List<ApiObject> objects, long revision, boolean contiguous);
    }
}

package io.leme.gateway.storage.watch;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.codec.ApiObject;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/// The sources of events for the watches of one cached type.
///
/// @param store below the cache
/// @param compact makes a state from the store as small as those of the cache
/// @param statePages reads a page of an initial state, which may have objects outside of its
///   selection
/// @param nanoTime of lifetimes and bookmarks
public record WatchedType(
        StoredType type,
        ChangeHistory history,
        ObjectStore store,
        UnaryOperator<ApiObject> compact,
        Function<ListQuery, ObjectPage> statePages,
        CatchUp catchUp,
        LongSupplier nanoTime) {}

package io.leme.gateway.registry;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersion;
import java.util.List;
import java.util.OptionalLong;

/// A list of objects of one kind.
///
/// @param groupVersion of the list
/// @param listKind for example `ConfigMapList`
/// @param resourceVersion store revision at which the list was read
/// @param continueToken empty on the last page
/// @param remainingItemCount number of items on later pages, when it is known
/// @param items in the order of keys
/// @param all the items, and after them those that a lazy list reads page by page
public record ResourceList(
        GroupVersion groupVersion,
        String listKind,
        long resourceVersion,
        String continueToken,
        OptionalLong remainingItemCount,
        List<ApiObject> items,
        Iterable<ApiObject> all) {
    public ResourceList {
        items = List.copyOf(items);
    }

    /// A list that has all its objects in memory.
    public ResourceList(
            GroupVersion groupVersion,
            String listKind,
            long resourceVersion,
            String continueToken,
            OptionalLong remainingItemCount,
            List<ApiObject> items) {
        this(
                groupVersion,
                listKind,
                resourceVersion,
                continueToken,
                remainingItemCount,
                items,
                List.copyOf(items));
    }

    /// A list without further pages.
    public static ResourceList whole(ResourceDefinition of, long version, List<ApiObject> items) {
        return new ResourceList(
                of.kind().groupVersion(), of.listKind(), version, "", OptionalLong.empty(), items);
    }
}

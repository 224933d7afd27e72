package io.leme.gateway.storage;

import io.leme.machinery.codec.ApiObject;
import java.util.List;
import java.util.OptionalLong;

/// A page of a list.
///
/// @param resourceVersion store revision of the list; the same on all its pages
/// @param items in key order
/// @param continueToken empty on the last page
/// @param remainingItemCount number of objects on later pages, if known
public record ObjectPage(
        long resourceVersion,
        List<ApiObject> items,
        String continueToken,
        OptionalLong remainingItemCount) {
    public ObjectPage {
        if (resourceVersion <= 0) {
            throw new IllegalArgumentException(
                    "illegal resource version from storage: " + resourceVersion);
        }
        items = List.copyOf(items);
    }

    /// The highest resourceVersion of the items; 0 if there are none.
    public long newestVersion() {
        return items.stream().mapToLong(ApiObject::resourceVersion).max().orElse(0);
    }

    /// Whether a copy of a type is as new as this complete list of it. Once the copy has the newest
    /// item, it can lack only deletions, and then has more objects.
    ///
    /// @param revision up to which the copy has every change
    /// @param size number of its objects
    public boolean isReachedBy(long revision, int size) {
        return revision >= resourceVersion || (size == items.size() && revision >= newestVersion());
    }
}

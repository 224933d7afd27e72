package io.leme.gateway.storage.keyed;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadErrors;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.RequestMemory;
import java.util.ArrayList;
import java.util.List;

/// Collects the objects of one page of a list.
final class PageContent {
    /// A page ends at this size, even if it has fewer objects than the client's limit.
    private static final long PAGE_BYTES = 8 << 20;

    private final StoredType type;
    private final ListQuery query;
    private final List<ApiObject> items = new ArrayList<>();
    private final List<ApiObject.ReadError> unreadable = new ArrayList<>();
    private long bytes;

    PageContent(StoredType type, ListQuery query) {
        this.type = type;
        this.query = query;
    }

    /// Adds the next object of the range if the query selects it.
    void offer(ApiObject object) {
        SelectionPredicate selection = query.selection();
        ApiObject.ReadError error = object.readError();
        if (error != null && selection.onUnreadable() == OnUnreadable.FAIL) {
            if (selection.mayMatch(object.name())) {
                unreadable.add(error);
            }
        } else if (selection.matches(object, type.fields())) {
            RequestMemory.charge(object.jsonLength());
            bytes += object.jsonLength();
            items.add(object);
        }
    }

    /// The most keys that can still be needed.
    long wantedKeys() {
        return query.limit() > 0 && query.selection().isWholeScope()
                ? query.limit() - items.size()
                : Long.MAX_VALUE;
    }

    boolean isFull() {
        return unreadable.size() >= ReadErrors.MAX_NAMED
                || (query.limit() > 0 && (items.size() >= query.limit() || bytes >= PAGE_BYTES));
    }

    /// @throws io.leme.machinery.meta.status.ApiException StorageReadError if some may be missing
    List<ApiObject> items() {
        ReadErrors.requireNone(type.resource(), unreadable);
        return items;
    }
}

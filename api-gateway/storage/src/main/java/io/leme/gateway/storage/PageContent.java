package io.leme.gateway.storage;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.RequestMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// Collects the objects of one page of a list that is read from the store.
public final class PageContent {
    /// A page ends at this size, even if it has fewer objects than the client's limit.
    public static final long PAGE_BYTES = 8 << 20;

    private final StoredType type;
    private final ListQuery query;
    private final List<ApiObject> items = new ArrayList<>();
    private final List<ApiObject.ReadError> unreadable = new ArrayList<>();
    private long bytes;

    public PageContent(StoredType type, ListQuery query) {
        this.type = type;
        this.query = query;
    }

    /// Adds the next object of the range if the query selects it.
    public void offer(ApiObject object) {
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

    /// The most objects that the page can still take.
    public long room() {
        return query.limit() > 0 ? query.limit() - items.size() : Long.MAX_VALUE;
    }

    /// The most keys that can still be needed.
    public long wantedKeys() {
        return query.selection().isWholeScope() ? room() : Long.MAX_VALUE;
    }

    public boolean isFull() {
        return unreadable.size() >= ReadErrors.MAX_NAMED
                || (query.limit() > 0 && (items.size() >= query.limit() || bytes >= PAGE_BYTES));
    }

    /// The page, if no key follows it.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException StorageReadError if objects may be
    ///   missing
    public ObjectPage last(long revision) {
        ReadErrors.requireNone(type.resource(), unreadable);
        return new ObjectPage(revision, items, "", OptionalLong.empty());
    }

    /// The page, if keys follow it.
    ///
    /// @param left their number, if it is known
    public ObjectPage partial(long revision, String lastKey, OptionalLong left) {
        ReadErrors.requireNone(type.resource(), unreadable);
        OptionalLong remaining = query.selection().isWholeScope() ? left : OptionalLong.empty();
        String token = ContinueToken.after(revision, lastKey).encode();
        return new ObjectPage(revision, items, token, remaining);
    }
}

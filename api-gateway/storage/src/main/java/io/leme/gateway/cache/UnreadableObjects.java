package io.leme.gateway.cache;

import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadErrors;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The objects of one type whose values can't be read. The cache has placeholders for them.
///
/// Threads: guarded by the lock of its [WatchCache]; [#isEmpty] and [#first] need no lock.
final class UnreadableObjects {
    private final GroupResource resource;
    private final TreeMap<String, ApiObject> placeholders = new TreeMap<>();
    private volatile ApiObject.@Nullable ReadError first;

    UnreadableObjects(GroupResource resource) {
        this.resource = resource;
    }

    /// @param state of an object from now on; null if it was deleted
    void update(NamespacedName name, @Nullable ApiObject state) {
        if (state != null && state.readError() != null) {
            placeholders.put(name.path(), state);
            publish();
        } else if (!isEmpty()) {
            placeholders.remove(name.path());
            publish();
        }
    }

    void replaceBy(List<ApiObject> unreadable) {
        placeholders.clear();
        unreadable.forEach(each -> placeholders.put(each.name().path(), each));
        publish();
    }

    private void publish() {
        first = placeholders.isEmpty() ? null : placeholders.firstEntry().getValue().readError();
    }

    int size() {
        return placeholders.size();
    }

    boolean isEmpty() {
        return first == null;
    }

    /// @param namespace empty for all
    boolean hasAnyIn(String namespace) {
        return placeholders.values().stream()
                .anyMatch(each -> namespace.isEmpty() || namespace.equals(each.name().namespace()));
    }

    Optional<ApiObject.ReadError> first() {
        return Optional.ofNullable(first);
    }

    /// @throws io.leme.machinery.meta.status.ApiException StorageReadError if a list of the
    ///   selection has to fail
    void requireNoneIn(SelectionPredicate selection) {
        if (!isEmpty() && selection.onUnreadable() == OnUnreadable.FAIL) {
            ReadErrors.requireNone(
                    resource,
                    placeholders.values().stream()
                            .filter(each -> selection.mayMatch(each.name()))
                            .limit(ReadErrors.MAX_NAMED)
                            .map(each -> Objects.requireNonNull(each.readError()))
                            .toList());
        }
    }
}

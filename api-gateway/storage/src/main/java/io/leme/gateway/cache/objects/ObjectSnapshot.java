package io.leme.gateway.cache.objects;

import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/// Objects of one type at one instant, in the order of their keys. Immutable.
public final class ObjectSnapshot {
    private final EntryTree entries;

    ObjectSnapshot(EntryTree entries) {
        this.entries = entries;
    }

    /// A view of the objects that a selection may match, judging by their keys.
    ///
    /// @param start first key, relative to the namespace of the selection
    public List<ApiObject> scope(SelectionPredicate selection, String start) {
        String namespace = selection.namespace();
        String prefix = namespace.isEmpty() ? "" : namespace + "/";
        int from = entries.rank(prefix + start);
        int to = namespace.isEmpty() ? entries.size() : entries.rank(namespace + "0");
        if (selection.name().isPresent() && (!namespace.isEmpty() || isClusterScoped())) {
            String path = prefix + selection.name().get();
            from = Math.max(from, entries.rank(path));
            to = entries.rank(path + "\0");
        }
        return new Range(entries, from, Math.max(0, to - from));
    }

    private boolean isClusterScoped() {
        return entries.size() > 0 && entries.at(0).object().name().namespace().isEmpty();
    }

    private static final class Range extends AbstractList<ApiObject> implements RandomAccess {
        private final EntryTree entries;
        private final int from;
        private final int size;

        Range(EntryTree entries, int from, int size) {
            this.entries = entries;
            this.from = from;
            this.size = size;
        }

        @Override
        public ApiObject get(int index) {
            return entries.at(from + Objects.checkIndex(index, size)).object();
        }

        @Override
        public int size() {
            return size;
        }
    }
}

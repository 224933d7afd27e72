package io.leme.gateway.cache.objects;

import io.leme.machinery.meta.NamespacedName;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An immutable tree of entries in the order of their paths. A change copies one path of it, so a
/// snapshot costs nothing. It is balanced by weight, and so finds an entry by its rank too.
final class EntryTree {
    static final EntryTree EMPTY = new EntryTree();

    /// No side weighs more than this many times the other.
    private static final int IMBALANCE = 3;

    /// A rotation is double if the inner subtree weighs this many times the outer.
    private static final int INNER_RATIO = 2;

    private final EntryTree left;
    private final @Nullable CacheEntry entry;
    private final EntryTree right;
    private final int size;

    private EntryTree() {
        this.left = this;
        this.entry = null;
        this.right = this;
        this.size = 0;
    }

    private EntryTree(EntryTree left, CacheEntry entry, EntryTree right) {
        this.left = left;
        this.entry = entry;
        this.right = right;
        this.size = left.size + 1 + right.size;
    }

    int size() {
        return size;
    }

    @Nullable CacheEntry find(String path) {
        EntryTree node = this;
        while (node.size > 0) {
            int order = node.compare(path);
            if (order == 0) {
                return node.entry;
            }
            node = order < 0 ? node.left : node.right;
        }
        return null;
    }

    /// The number of entries before a path.
    int rank(String path) {
        if (size == 0) {
            return 0;
        }
        return compare(path) <= 0 ? left.rank(path) : left.size + 1 + right.rank(path);
    }

    CacheEntry at(int rank) {
        if (rank == left.size) {
            return top();
        }
        return rank < left.size ? left.at(rank) : right.at(rank - left.size - 1);
    }

    /// Adds an entry, or replaces the one with its path.
    EntryTree with(CacheEntry added) {
        int order = size == 0 ? 0 : compare(added.path());
        if (order == 0) {
            return new EntryTree(left, added, right);
        }
        return order < 0
                ? balanced(left.with(added), top(), right)
                : balanced(left, top(), right.with(added));
    }

    EntryTree without(String path) {
        if (size == 0) {
            return this;
        }
        int order = compare(path);
        if (order != 0) {
            return order < 0
                    ? balanced(left.without(path), top(), right)
                    : balanced(left, top(), right.without(path));
        }
        if (right.size == 0) {
            return left;
        }
        CacheEntry next = right.at(0);
        return balanced(left, next, right.without(next.path()));
    }

    private static EntryTree balanced(EntryTree left, CacheEntry entry, EntryTree right) {
        if (right.weight() > IMBALANCE * left.weight()) {
            EntryTree inner = right.left;
            return inner.weight() < INNER_RATIO * right.right.weight()
                    ? new EntryTree(new EntryTree(left, entry, inner), right.top(), right.right)
                    : new EntryTree(
                            new EntryTree(left, entry, inner.left),
                            inner.top(),
                            new EntryTree(inner.right, right.top(), right.right));
        }
        if (left.weight() > IMBALANCE * right.weight()) {
            EntryTree inner = left.right;
            return inner.weight() < INNER_RATIO * left.left.weight()
                    ? new EntryTree(left.left, left.top(), new EntryTree(inner, entry, right))
                    : new EntryTree(
                            new EntryTree(left.left, left.top(), inner.left),
                            inner.top(),
                            new EntryTree(inner.right, entry, right));
        }
        return new EntryTree(left, entry, right);
    }

    private int weight() {
        return size + 1;
    }

    private int compare(String path) {
        return NamespacedName.comparePaths(path, top().path());
    }

    private CacheEntry top() {
        return Objects.requireNonNull(entry);
    }
}

package io.leme.store.fairness;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A queue in which identities take turns, and within each its flows (surplus round robin). A turn
/// lasts until it has been charged a quantum, and a larger charge costs further turns. So the cost
/// of an item need not be known before it leaves. Charges are forgotten when nothing waits.
///
/// Threads: one at a time.
public final class FairQueue<T> {
    private final long quantum;
    private final int capacity;
    private final Node<T> root = new Node<>();

    /// The whole queue, an identity or a flow. An empty node stays until it has paid its debt.
    private static final class Node<T> {
        /// The children are in round-robin order.
        final LinkedHashMap<Object, Node<T>> children = new LinkedHashMap<>(2);

        final ArrayDeque<T> items = new ArrayDeque<>(0);
        int size;
        long debt;

        Node<T> child(Object key) {
            return children.computeIfAbsent(key, _ -> new Node<>());
        }
    }

    /// @param quantum in the unit of the charges
    public FairQueue(long quantum, int capacity) {
        this.quantum = quantum;
        this.capacity = capacity;
    }

    public int size() {
        return root.size;
    }

    /// Whether `flow` may add an item. A flow is limited to twice the free capacity, and an
    /// identity to eight times the free capacity, so that neither fills the queue.
    public boolean hasRoom(Flow flow) {
        long free = (long) capacity - root.size;
        Node<T> identity = root.children.get(flow.identity());
        if (identity == null) {
            return free > 0;
        }
        Node<T> connection = identity.children.get(flow);
        return identity.size < 8 * free && (connection == null || connection.size < 2 * free);
    }

    /// Adds an item whether or not there is room.
    public void addLast(Flow flow, T item) {
        grow(flow).items.addLast(item);
    }

    /// Puts an unfinished item back, ahead of the others of its flow.
    public void addFirst(Flow flow, T item) {
        grow(flow).items.addFirst(item);
    }

    private Node<T> grow(Flow flow) {
        Node<T> identity = root.child(flow.identity());
        Node<T> connection = identity.child(flow);
        root.size++;
        identity.size++;
        connection.size++;
        return connection;
    }

    public void charge(Flow flow, long cost) {
        Node<T> identity = root.children.get(flow.identity());
        if (identity != null) {
            identity.debt += cost;
            Node<T> connection = identity.children.get(flow);
            if (connection != null) {
                connection.debt += cost;
            }
        }
    }

    /// The item that [#remove] would return, or null if there is none.
    public @Nullable T peek() {
        return root.size == 0 ? null : next(next(root)).items.getFirst();
    }

    /// Removes the item whose turn it is. There has to be one.
    public T remove() {
        Node<T> identity = next(root);
        Node<T> connection = next(identity);
        for (Node<T> node : List.of(root, identity, connection)) {
            node.size--;
            if (node.size == 0) {
                node.children.clear();
            }
        }
        return connection.items.removeFirst();
    }

    /// Removes items from the head of each flow as long as they match.
    public List<T> removeWhile(Predicate<T> matches) {
        if (root.size == 0) {
            return List.of();
        }
        List<T> removed = new ArrayList<>();
        removeWhile(root, matches, removed);
        return removed;
    }

    private void removeWhile(Node<T> node, Predicate<T> matches, List<T> removed) {
        int before = removed.size();
        node.children.values().forEach(child -> removeWhile(child, matches, removed));
        while (!node.items.isEmpty() && matches.test(node.items.getFirst())) {
            removed.add(node.items.removeFirst());
        }
        node.size -= removed.size() - before;
        if (node.size == 0) {
            node.children.clear();
        }
    }

    private Node<T> next(Node<T> parent) {
        while (true) {
            Map.Entry<Object, Node<T>> first = parent.children.firstEntry();
            Node<T> child = first.getValue();
            if (child.debt >= quantum) {
                child.debt -= quantum;
                parent.children.putLast(first.getKey(), child);
            } else if (child.size == 0) {
                parent.children.remove(first.getKey());
            } else {
                return child;
            }
        }
    }
}

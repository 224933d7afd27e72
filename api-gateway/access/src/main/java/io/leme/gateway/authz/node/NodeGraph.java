package io.leme.gateway.authz.node;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/// Which nodes use which objects. Edges are counted, because several pods of a node can use the
/// same object.
///
/// Threads: any. Readers take no lock.
final class NodeGraph {
    static final String NODES = "nodes";

    private final Map<Vertex, Use> bySource = new ConcurrentHashMap<>();
    private final Map<Vertex, Map<Vertex, Integer>> toNodes = new ConcurrentHashMap<>();
    private final Map<Vertex, Map<Vertex, Integer>> toClaims = new ConcurrentHashMap<>();

    /// The pods of a node share their user, and those of an owner what they use.
    private final Map<Vertex, WeakReference<Vertex>> sharedUsers = new WeakHashMap<>();

    private final Map<Set<Vertex>, WeakReference<Set<Vertex>>> sharedUsed = new WeakHashMap<>();

    /// An object, which need not exist.
    record Vertex(String resource, String namespace, String name) {
        static Vertex node(String name) {
            return new Vertex(NODES, "", name);
        }
    }

    /// The edges that follow from an object: one from the object itself to its user, and one from
    /// each object that it names.
    ///
    /// @param user a node or a persistent volume claim
    record Use(Vertex user, Set<Vertex> named) {
        Use {
            named = Set.copyOf(named);
        }
    }

    /// Replaces the edges that follow from an object. New ones are added first, so that readers
    /// never miss one that stays.
    synchronized void set(Vertex source, Optional<Use> use) {
        Use before = bySource.get(source);
        if (use.equals(Optional.ofNullable(before))) {
            return;
        }
        if (use.isPresent()) {
            var shared =
                    new Use(
                            shared(sharedUsers, use.get().user()),
                            shared(sharedUsed, use.get().named()));
            count(shared, 1);
            bySource.put(source, shared);
        } else {
            bySource.remove(source);
        }
        if (before != null) {
            count(before, -1);
        }
    }

    private static <T> T shared(Map<T, WeakReference<T>> known, T value) {
        WeakReference<T> weak = known.get(value);
        T equal = weak == null ? null : weak.get();
        if (equal == null) {
            known.put(value, new WeakReference<>(value));
        }
        return equal == null ? value : equal;
    }

    private void count(Use use, int change) {
        var index = use.user().resource().equals(NODES) ? toNodes : toClaims;
        for (Vertex named : use.named()) {
            Map<Vertex, Integer> users =
                    index.computeIfAbsent(named, _ -> new ConcurrentHashMap<>(1));
            users.merge(use.user(), change, Integer::sum);
            users.remove(use.user(), 0);
            if (users.isEmpty()) {
                index.remove(named);
            }
        }
    }

    /// Whether the node uses the object, directly or through a claim.
    boolean uses(String node, Vertex object) {
        Use own = bySource.get(object);
        return (own != null && isOrIsUsedBy(node, own.user()))
                || toNodes.getOrDefault(object, Map.of()).containsKey(Vertex.node(node))
                || toClaims.getOrDefault(object, Map.of()).keySet().stream()
                        .anyMatch(claim -> uses(node, claim));
    }

    private boolean isOrIsUsedBy(String node, Vertex user) {
        return user.resource().equals(NODES) ? user.name().equals(node) : uses(node, user);
    }
}

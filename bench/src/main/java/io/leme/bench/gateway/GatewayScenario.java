package io.leme.bench.gateway;

import java.util.Locale;

/// The scenarios of `leme bench gateway`.
enum GatewayScenario {
    /// Measures the first two minutes after the start.
    COLD(Group.COLD),
    /// Creates the first small pods of a new server, in protobuf.
    FIRST_SMALL(Group.FIRST_CREATES),
    /// Creates the first large pods of a new server, in protobuf.
    FIRST_LARGE(Group.FIRST_CREATES),
    /// Creates pods.
    CREATE(Group.SMALL_OBJECTS),
    /// Measures the memory of both processes with all pods in the store.
    MEMORY(Group.SMALL_OBJECTS),
    /// Reads a pod, linearizably.
    GET(Group.SMALL_OBJECTS),
    /// Replaces a pod.
    UPDATE(Group.SMALL_OBJECTS),
    /// Renews the lease of a node.
    LEASE(Group.SMALL_OBJECTS),
    /// Lists all pods in one request, linearizably.
    LIST(Group.SMALL_OBJECTS),
    /// Updates watched config maps; an operation is an event at a watcher.
    WATCH(Group.SMALL_OBJECTS),
    /// Patches one condition in the status of a large pod that is watched in protobuf.
    PATCH(Group.LARGE_OBJECTS),
    /// Applies a custom object, with one field changed.
    APPLY(Group.LARGE_OBJECTS);

    private final Group group;

    /// Scenarios that run together. Two groups don't share the servers that a run starts.
    enum Group {
        COLD,
        FIRST_CREATES,
        SMALL_OBJECTS,
        LARGE_OBJECTS
    }

    GatewayScenario(Group group) {
        this.group = group;
    }

    Group group() {
        return group;
    }

    /// Whether `all` includes it.
    boolean isInAll() {
        return group == Group.SMALL_OBJECTS;
    }

    /// The name on the command line.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

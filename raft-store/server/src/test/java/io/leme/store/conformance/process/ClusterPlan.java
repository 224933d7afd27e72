package io.leme.store.conformance.process;

import java.util.List;
import java.util.stream.Stream;

/// What kind of cluster a test wants.
///
/// @param program what its members run
/// @param size how many members, 1 to 5
/// @param transport how the cluster is spoken to
/// @param flags more flags for every member
public record ClusterPlan(Program program, int size, Transport transport, List<String> flags) {
    /// Refuses what no cluster can be.
    public ClusterPlan {
        if (size < 1 || size > 5) {
            throw new IllegalArgumentException("size " + size);
        }
        flags = List.copyOf(flags);
    }

    /// Members of a program with the usual flags.
    public static ClusterPlan of(Program program, int size) {
        return new ClusterPlan(program, size, new Transport.Plaintext(), List.of());
    }

    /// The same with more flags.
    public ClusterPlan withFlags(String... more) {
        return new ClusterPlan(
                program, size, transport, Stream.concat(flags.stream(), Stream.of(more)).toList());
    }

    /// The same with etcd's default timers, for tests that wait for elections, and whose calls all
    /// may be repeated.
    public ClusterPlan withShortTimers() {
        return withFlags("--heartbeat-interval=100", "--election-timeout=1000");
    }

    /// The same, spoken to in another way.
    public ClusterPlan withTransport(Transport other) {
        return new ClusterPlan(program, size, other, flags);
    }
}

package io.leme.bench.compare;

import io.leme.testbed.cluster.ServerProgram;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// Kind of a scenario: the load, and its name on the command line.
public enum ScenarioKind {
    /// Updates as in [#TXN] at random times, under three watchers of all keys with previous values.
    OPEN(ClusterLifetime.SEVERAL_SCENARIOS, "bytes", 3000),

    /// Like [#OPEN], with a fixed number in flight.
    CLOSED(ClusterLifetime.SEVERAL_SCENARIOS, "bytes", 3000),

    /// Linearizable reads of one key, at random times.
    READ(ClusterLifetime.SEVERAL_SCENARIOS, "bytes", 3000),

    /// Both [#OPEN] and [#READ] at a low rate, beside a [Neighbour].
    BESIDE(ClusterLifetime.SEVERAL_SCENARIOS, "bytes", 1000),

    /// Updates at random times while the members are stopped and started, one after the other.
    ROLLING_RESTART(ClusterLifetime.SEVERAL_SCENARIOS, "bytes", 3000),

    /// Puts of 256 bytes to 100,000 keys.
    PUT(ClusterLifetime.ALL_ROUNDS),

    /// Puts like [#PUT] at a fixed rate, with latencies counted from the time each put was due. The
    /// rate is a percentage of the rate that the slowest store reached in its warm-up.
    PUT_OPEN(ClusterLifetime.ALL_ROUNDS, "% of the slowest", 70),

    /// Puts like [#PUT] over HTTP/2 and TLS, without gRPC.
    REST_PUT(ClusterLifetime.ALL_ROUNDS),

    /// The transaction by which Kubernetes updates an object: compare the mod revision, put, else
    /// get.
    TXN(ClusterLifetime.ALL_ROUNDS),

    /// Linearizable reads of one key out of 10,000 existing ones.
    GET(ClusterLifetime.ALL_ROUNDS),

    /// Reads of all keys, with values of 1 KB.
    RANGE(ClusterLifetime.ALL_ROUNDS, "keys", 10_000),

    /// Reads like [#RANGE] through RangeStream, which etcd supports from 3.7 on.
    RANGE_STREAM(ClusterLifetime.ALL_ROUNDS, "keys", 10_000),

    /// Counts of all keys.
    COUNT(ClusterLifetime.ALL_ROUNDS, "keys", 1_000_000),

    /// Watchers of one prefix, and puts under it. An operation is one event at one watcher.
    WATCH(ClusterLifetime.ALL_ROUNDS, "watchers", 100),

    /// As [#WATCH], with each put sent to the next member.
    WATCH_IN_TURN(ClusterLifetime.ALL_ROUNDS, "watchers", 100),

    /// A watcher that starts at an old revision, and puts at the same time. An operation is one
    /// event.
    CATCH_UP(ClusterLifetime.ALL_ROUNDS, "revisions back", 1_000_000),

    /// Puts while one watcher does not read; then that watcher reads its events.
    STALLED_WATCH(ClusterLifetime.ALL_ROUNDS),

    /// Watchers of one key each, and puts that match one of them.
    WATCHERS(ClusterLifetime.ONE_ROUND, "watchers", 100_000),

    /// Keep-alives of leases.
    KEEP_ALIVE(ClusterLifetime.ALL_ROUNDS),

    /// A store filled with keys of 1 KB: its put rate compared to that of the empty store, a
    /// restart, and puts while half as many revisions as keys are compacted.
    LARGE(ClusterLifetime.ONE_ROUND, "keys", 20_000_000),

    /// Puts at a fixed rate while the leader is killed and restarted, several times.
    FAILOVER(ClusterLifetime.ONE_ROUND, "kills", 5),

    /// Puts at a fixed rate while MoveLeader is called, one call after another.
    MOVE_LEADER(ClusterLifetime.ONE_ROUND, "calls", 100),

    /// The start of a cluster until it is ready, and its CPU usage without load.
    START(ClusterLifetime.ONE_ROUND),

    /// Puts like [#PUT] in the first minute after the start of a cluster.
    COLD(ClusterLifetime.ONE_ROUND);

    private final String size;
    final int defaultSize;
    final ClusterLifetime clusterLifetime;

    /// Lifetime of the clusters: all rounds, or one round each, if the scenario measures something
    /// that happens once in a process or changes the cluster for good. Adjacent scenarios under the
    /// conditions of production share their clusters, and so one warm-up.
    enum ClusterLifetime {
        SEVERAL_SCENARIOS,
        ALL_ROUNDS,
        ONE_ROUND
    }

    ScenarioKind(ClusterLifetime clusterLifetime) {
        this(clusterLifetime, "", 1);
    }

    /// @param size unit of the last number of a scenario; empty if the kind has no size
    ScenarioKind(ClusterLifetime clusterLifetime, String size, int defaultSize) {
        this.clusterLifetime = clusterLifetime;
        this.size = size;
        this.defaultSize = defaultSize;
    }

    static Optional<ScenarioKind> of(String word) {
        return Arrays.stream(values()).filter(kind -> kind.word().equals(word)).findFirst();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The unit of the size, if the kind has a size.
    Optional<String> size() {
        return Optional.of(size).filter(text -> !text.isEmpty());
    }

    /// Whether it runs under the conditions of production: on three members with a round trip
    /// between them.
    boolean isProduction() {
        return clusterLifetime == ClusterLifetime.SEVERAL_SCENARIOS;
    }

    /// Whether requests arrive at random times, at the rate that the scenario names.
    boolean hasRandomArrivals() {
        return isProduction() && this != CLOSED;
    }

    /// Whether the leader changes during the run, under puts at a fixed rate.
    boolean changesLeader() {
        return this == FAILOVER || this == MOVE_LEADER;
    }

    /// Machines of `leme up` run the kinds that neither disturb members, fill the store, nor expect
    /// to make all revisions.
    boolean runsOn(ServerProgram.Kind server) {
        return switch (this) {
            case PUT, PUT_OPEN, TXN, GET, START, COLD -> true;
            case OPEN,
                    CLOSED,
                    READ,
                    BESIDE,
                    REST_PUT,
                    RANGE,
                    COUNT,
                    WATCH,
                    WATCH_IN_TURN,
                    WATCHERS,
                    KEEP_ALIVE ->
                    server != ServerProgram.Kind.CEILING;
            default -> server == ServerProgram.Kind.LEME || server == ServerProgram.Kind.ETCD;
        };
    }
}

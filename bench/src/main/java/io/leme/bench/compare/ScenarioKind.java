package io.leme.bench.compare;

import java.util.Arrays;
import java.util.Optional;

/// Kind of a scenario: the load, and its name on the command line.
public enum ScenarioKind {
    /// Updates as in [#TXN] at random times, under three watchers of all keys with previous values.
    OPEN("open", "bytes", 3000, ClusterLifetime.SEVERAL_SCENARIOS, false),

    /// Like [#OPEN], with a fixed number in flight.
    CLOSED("closed", "bytes", 3000, ClusterLifetime.SEVERAL_SCENARIOS, false),

    /// Linearizable reads of one key, at random times.
    READ("read", "bytes", 3000, ClusterLifetime.SEVERAL_SCENARIOS, false),

    /// Both [#OPEN] and [#READ] at a low rate, beside a [Neighbour].
    BESIDE("beside", "bytes", 1000, ClusterLifetime.SEVERAL_SCENARIOS, false),

    /// Updates at random times while the members are stopped and started, one after the other.
    ROLLING_RESTART("rolling-restart", "bytes", 3000, ClusterLifetime.SEVERAL_SCENARIOS, false),

    /// Puts of 256 bytes to 100,000 keys.
    PUT("put", "", 1, ClusterLifetime.ALL_ROUNDS, true),

    /// Puts like [#PUT] at a fixed rate, with latencies counted from the time each put was due. The
    /// rate is a percentage of the rate that the slowest store reached in its warm-up.
    PUT_OPEN("put-open", "% of the slowest", 70, ClusterLifetime.ALL_ROUNDS, true),

    /// The transaction by which Kubernetes updates an object: compare the mod revision, put, else
    /// get.
    TXN("txn", "", 1, ClusterLifetime.ALL_ROUNDS, true),

    /// Linearizable reads of one key out of 10,000 existing ones.
    GET("get", "", 1, ClusterLifetime.ALL_ROUNDS, true),

    /// Reads of all keys, with values of 1 KB.
    RANGE("range", "keys", 10_000, ClusterLifetime.ALL_ROUNDS, false),

    /// Reads like [#RANGE] through RangeStream, which etcd supports from 3.7 on.
    RANGE_STREAM("range-stream", "keys", 10_000, ClusterLifetime.ALL_ROUNDS, false),

    /// Counts of all keys.
    COUNT("count", "keys", 1_000_000, ClusterLifetime.ALL_ROUNDS, false),

    /// Watchers of one prefix, and puts under it. An operation is one event at one watcher.
    WATCH("watch", "watchers", 100, ClusterLifetime.ALL_ROUNDS, false),

    /// As [#WATCH], with each put sent to the next member.
    WATCH_IN_TURN("watch-in-turn", "watchers", 100, ClusterLifetime.ALL_ROUNDS, false),

    /// A watcher that starts at an old revision, and puts at the same time. An operation is one
    /// event.
    CATCH_UP("catch-up", "revisions back", 1_000_000, ClusterLifetime.ALL_ROUNDS, false),

    /// Puts while one watcher does not read; then that watcher reads its events.
    STALLED_WATCH("stalled-watch", "", 1, ClusterLifetime.ALL_ROUNDS, false),

    /// Watchers of one key each, and puts that match one of them.
    WATCHERS("watchers", "watchers", 100_000, ClusterLifetime.ONE_ROUND, false),

    /// Keep-alives of leases.
    KEEP_ALIVE("keep-alive", "", 1, ClusterLifetime.ALL_ROUNDS, false),

    /// A store filled with keys of 1 KB: its put rate compared to that of the empty store, a
    /// restart, and puts while half as many revisions as keys are compacted.
    LARGE("large", "keys", 20_000_000, ClusterLifetime.ONE_ROUND, false),

    /// Puts at a fixed rate while the leader is killed and restarted, several times.
    FAILOVER("failover", "kills", 5, ClusterLifetime.ONE_ROUND, false),

    /// Puts at a fixed rate while MoveLeader is called, one call after another.
    MOVE_LEADER("move-leader", "calls", 100, ClusterLifetime.ONE_ROUND, false),

    /// The start of a cluster until it is ready, and its CPU usage without load.
    START("start", "", 1, ClusterLifetime.ONE_ROUND, true),

    /// Puts like [#PUT] in the first minute after the start of a cluster.
    COLD("cold", "", 1, ClusterLifetime.ONE_ROUND, true);

    private final String word;
    private final String size;
    private final int defaultSize;
    private final ClusterLifetime clusterLifetime;
    private final boolean ceiling;

    /// Lifetime of the clusters: all rounds, or one round each, if the scenario measures something
    /// that happens once in a process or changes the cluster for good. Adjacent scenarios under the
    /// conditions of production share their clusters, and so one warm-up.
    enum ClusterLifetime {
        SEVERAL_SCENARIOS,
        ALL_ROUNDS,
        ONE_ROUND
    }

    /// @param word name on the command line
    /// @param size unit of the last number of a scenario; empty if the kind has no size
    /// @param ceiling whether the ceiling server supports it
    ScenarioKind(
            String word,
            String size,
            int defaultSize,
            ClusterLifetime clusterLifetime,
            boolean ceiling) {
        this.word = word;
        this.size = size;
        this.defaultSize = defaultSize;
        this.clusterLifetime = clusterLifetime;
        this.ceiling = ceiling;
    }

    static Optional<ScenarioKind> of(String word) {
        return Arrays.stream(values()).filter(kind -> kind.word.equals(word)).findFirst();
    }

    String word() {
        return word;
    }

    /// The unit of the size, if the kind has a size.
    Optional<String> size() {
        return Optional.of(size).filter(text -> !text.isEmpty());
    }

    int defaultSize() {
        return defaultSize;
    }

    ClusterLifetime clusterLifetime() {
        return clusterLifetime;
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

    /// The minimum number of members: after the loss of a leader the others have to elect a new
    /// one.
    int minMembers() {
        return changesLeader() ? 3 : 1;
    }

    /// Whether the leader changes during the run, under puts at a fixed rate.
    boolean changesLeader() {
        return this == FAILOVER || this == MOVE_LEADER;
    }

    /// Whether the ceiling server supports it.
    boolean hasCeiling() {
        return ceiling;
    }
}

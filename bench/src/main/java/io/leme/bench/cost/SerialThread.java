package io.leme.bench.cost;

import io.leme.testbed.report.Spread;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// Work that one thread of a process does for every put, so that more processors don't speed it up.
enum SerialThread {
    PEER_LOOP("peer loop", "peer-loop.*"),
    LOG_WRITER("log writer", ".*SegmentedRaftLogWorker"),
    APPLY("apply", ".*StateMachineUpdater"),
    DRAIN("memtable drain", "memtable-drain"),
    FLUSH("flush", "rocksdb:high"),
    SWEEP("sweep", "sweep"),
    WATCH_HUB("watch hub", "watch-hub"),
    COLLECTOR("collector", "VM Thread"),
    STORE_CONNECTION("gateway's connection, in the store", "client-loop.*"),
    GATEWAY_CONNECTION("gateway's connection, in the gateway", "grpc-.*worker.*"),
    GATEWAY_FEED("gateway's watch of the store", "leme-client-listeners.*");

    /// The sweep waits for these, so the busiest one adds to its time.
    private static final Pattern SWEEP_WORKERS = Pattern.compile("sweep-worker");

    private final String label;
    private final Pattern names;

    SerialThread(String label, String names) {
        this.label = label;
        this.names = Pattern.compile(names);
    }

    /// The processor time per put of each thread, as a column of a table, which ends with the rate
    /// at which the narrowest thread never rests.
    static Map<String, String> column(
            String load, long puts, ThreadTimes members, ThreadTimes gateway) {
        Map<String, String> cells = new LinkedHashMap<>(Map.of("serial thread, us per put", load));
        String narrowest = "-";
        double most = 0;
        for (SerialThread thread : values()) {
            OptionalLong nanos = thread.nanos(members, gateway);
            double micros = nanos.isPresent() ? nanos.getAsLong() / 1e3 / puts : Double.NaN;
            cells.put(thread.label, Spread.format(micros));
            if (micros > most) {
                most = micros;
                narrowest = thread.label;
            }
        }
        cells.put("narrowest", narrowest);
        cells.put("  allows, puts/s", Spread.format(1e6 / most));
        return cells;
    }

    /// The time of the busiest thread of this kind in any process; empty if there is none. A watch
    /// moves among the threads of a pool, so their times add up.
    ///
    /// @param gateway empty if the clients call the members directly, on many connections
    private OptionalLong nanos(ThreadTimes members, ThreadTimes gateway) {
        return switch (this) {
            case PEER_LOOP, LOG_WRITER, APPLY, DRAIN, FLUSH, WATCH_HUB, COLLECTOR ->
                    members.nanos(names).max();
            case SWEEP -> {
                long worker = members.nanos(SWEEP_WORKERS).max().orElse(0);
                yield members.nanos(names).map(scan -> scan + worker).max();
            }
            case STORE_CONNECTION ->
                    gateway.threads().isEmpty() ? OptionalLong.empty() : members.nanos(names).max();
            case GATEWAY_CONNECTION -> gateway.nanos(names).max();
            case GATEWAY_FEED -> gateway.nanos(names).reduce(Long::sum);
        };
    }
}

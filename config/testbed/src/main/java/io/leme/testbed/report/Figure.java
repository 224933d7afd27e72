package io.leme.testbed.report;

import io.leme.testbed.load.Measurement;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Figures of a sample, with their JSON name (which contains the unit), heading, unit, and whether
/// more is better. A scenario has only some of them.
public enum Figure {
    RATE("perSecond", "rate", "/s", Better.MORE),
    FIRST_RATE("perSecondFrom0To10Seconds", "rate from 0 to 10 s", "/s", Better.MORE),
    THIRD_RATE("perSecondFrom20To30Seconds", "from 20 to 30 s", "/s", Better.MORE),
    LAST_RATE("perSecondFrom50To60Seconds", "from 50 to 60 s", "/s", Better.MORE),
    BYTES("megabytesPerSecond", "throughput", "MB/s", Better.MORE),
    P50("p50Millis", "p50", "ms", Better.LESS),
    P99("p99Millis", "p99", "ms", Better.LESS),
    P999("p999Millis", "p99.9", "ms", Better.LESS),
    EVENT_P50("eventP50Millis", "event p50", "ms", Better.LESS),
    EVENT_P99("eventP99Millis", "event p99", "ms", Better.LESS),
    GET_P99("getP99Millis", "get p99", "ms", Better.LESS),
    NEIGHBOUR_RATE("neighbourPerSecond", "neighbour's rate", "/s", Better.MORE),
    NEIGHBOUR_FAILURES("neighbourFailures", "neighbour's failures", "requests", Better.LESS),
    ENDED_WATCHES("endedWatches", "ended by the server", "watches", Better.LESS),
    GAP("medianMillisWithoutPut", "no put succeeded, median", "ms", Better.LESS),
    LONGEST_GAP("longestMillisWithoutPut", "no put succeeded, longest", "ms", Better.LESS),
    FAILED_PUTS("failedPuts", "failed", "puts", Better.LESS),
    CALLS("moveLeaderCalls", "MoveLeader", "calls", Better.MORE),
    SUCCEEDED("moveLeaderCallsThatSucceeded", "of them succeeded", "calls", Better.MORE),
    PUT_RATE("putsPerSecond", "puts meanwhile", "/s", Better.MORE),
    KEPT("putRateKeptPercent", "put rate kept", "%", Better.MORE),
    EMPTY_RATE("putsPerSecondWhenEmpty", "rate when empty", "/s", Better.MORE),
    FILL_RATE("keysFilledPerSecond", "keys filled", "/s", Better.MORE),
    OVERWRITE_RATE("overwritesPerSecond", "overwrites", "/s", Better.MORE),
    P99_BEFORE("p99MillisBeforeCompaction", "p99 before the compaction", "ms", Better.LESS),
    P99_COMPACTING("p99MillisWhileCompacting", "p99 while compacting", "ms", Better.LESS),
    LONGEST("longestMillisWhileCompacting", "longest put meanwhile", "ms", Better.LESS),
    COMPACTING_RATE("putsPerSecondWhileCompacting", "puts while compacting", "/s", Better.MORE),
    COMPACTED("compactSeconds", "time to compact", "s", Better.LESS),
    DISK("diskMebibytes", "disk", "MiB", Better.LESS),
    READ_AFTER("eventsPerSecondAfterStall", "events after the stall", "/s", Better.MORE),
    CREATED("createSeconds", "time to create", "s", Better.LESS),
    READY("readyMillis", "time to ready", "ms", Better.LESS),
    READY_CPU("cpuSecondsUntilReady", "CPU until ready", "s", Better.LESS),
    LOAD_CPU("cpuSecondsUnderLoad", "CPU in the minute of load", "s", Better.LESS),
    SOURCE_CPU("sourceCpuPercent", "CPU of the source", "% of a core", Better.LESS),
    LAG_P50("lagP50Millis", "lag p50", "ms", Better.LESS),
    LAG_P99("lagP99Millis", "lag p99", "ms", Better.LESS),
    LONGEST_LAG("longestLagMillis", "longest lag", "ms", Better.LESS),
    DATABASE("databaseMebibytes", "database", "MiB", Better.LESS),
    COMPACTIONS("compactions", "compactions", "meanwhile", Better.MORE),
    SERVING("secondsUntilReads", "linearizable reads after", "s", Better.LESS),
    EQUAL("secondsUntilEqualHashes", "equal hashes after", "s", Better.LESS),
    ACKNOWLEDGED("secondsUntilAcknowledged", "acknowledged after", "s", Better.LESS),
    ARRIVED("secondsUntilAllEvents", "all events at the standby after", "s", Better.LESS),
    HASH_CPU("cpuSecondsOfHash", "CPU of the source for one hash", "s", Better.LESS),
    CPU("serverCpuSecondsPerMillion", "server CPU", "s per million", Better.LESS),
    IDLE_CPU("idleCpuPercent", "CPU when idle", "% of a core", Better.LESS),
    MEMORY("residentMebibytes", "RSS, largest member", "MiB", Better.LESS),
    MEMORY_GROWTH("residentGrowthMebibytes", "RSS growth", "MiB", Better.LESS),
    GATEWAY_MEMORY("gatewayResidentMebibytes", "RSS, gateway", "MiB", Better.LESS),
    STORE_MEMORY("storeResidentMebibytes", "RSS, store", "MiB", Better.LESS),
    TOTAL_MEMORY("totalResidentMebibytes", "RSS with the store", "MiB", Better.LESS),
    HEAP("liveHeapMebibytes", "live heap, gateway", "MiB", Better.LESS),
    WATCHER_MEMORY("residentKibibytesPerWatcher", "RSS per watcher", "KiB", Better.LESS),
    DRIVER_CPU("driverCpuMicros", "driver CPU", "us per operation", Better.LESS),
    OTHERS_CPU("othersCpuPercent", "CPU of idle others", "% of a core", Better.LESS);

    final String key;
    final String heading;
    final String unit;
    private final Better better;

    private enum Better {
        MORE,
        LESS
    }

    Figure(String key, String heading, String unit, Better better) {
        this.key = key;
        this.heading = heading;
        this.unit = unit;
        this.better = better;
    }

    /// The heading with the unit.
    public String label() {
        return heading + " " + unit;
    }

    public boolean moreIsBetter() {
        return better == Better.MORE;
    }

    /// Whether the figure checks the measurement itself rather than the server.
    public boolean isCheck() {
        return this == DRIVER_CPU || this == OTHERS_CPU || this == CALLS;
    }

    /// The rate and the latencies of a measurement, in a map that the caller may extend.
    public static Map<Figure, Double> of(Measurement measurement) {
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        figures.put(RATE, measurement.perSecond());
        figures.put(P50, measurement.latencyMillis(50));
        figures.put(P99, measurement.latencyMillis(99));
        figures.put(P999, measurement.latencyMillis(99.9));
        return figures;
    }

    /// This figure over several rounds, without the rounds that lack it.
    public Spread over(List<Sample> samples) {
        return Spread.of(
                samples.stream()
                        .filter(sample -> sample.figures().containsKey(this))
                        .mapToDouble(sample -> sample.figures().get(this)));
    }
}

package io.leme.store.storage.rocksdb;

import java.util.function.LongConsumer;

/// Receives latencies in nanoseconds, on the threads of the measured calls.
///
/// @param write latency of writing a batch of rows, which holds many log entries
/// @param compact latency of a requested compaction
/// @param checkpoint latency of a copy of the whole state
public record RocksLatencyMetrics(
        LongConsumer write, LongConsumer compact, LongConsumer checkpoint) {
    /// Ignores all latencies.
    public static final RocksLatencyMetrics NONE =
            new RocksLatencyMetrics(nanos -> {}, nanos -> {}, nanos -> {});
}

package io.leme.store.service;

import java.util.concurrent.Executor;

/// The kinds of reads that have threads and a queue of their own, so that a client's cheap reads do
/// not wait for its expensive ones.
public enum ReadLane {
    /// Reads of a few single keys.
    LOOKUPS,
    /// Ranges that are expected to visit few keys.
    RANGES,
    /// Longer ranges, pages of the history, and hashes.
    SCANS,
    /// Sorted ranges that hold many keys, or values, until they end.
    SORTS,
    /// Transactions on many keys, whose results are built on the heap.
    TRANSACTIONS,
    /// Ranges of committed writes and of key spaces that are so large that the heap may hold only
    /// one result.
    LARGE_RESULTS;

    /// Gives access to the threads of the lanes.
    @FunctionalInterface
    public interface Threads {
        /// Returns an executor that queues for the call of the current thread. It may be used later
        /// on any thread, and throws [java.util.concurrent.RejectedExecutionException] when it is
        /// full.
        Executor forCurrentCall(ReadLane lane, Caller caller);
    }
}

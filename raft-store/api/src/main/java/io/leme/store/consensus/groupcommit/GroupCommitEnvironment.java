package io.leme.store.consensus.groupcommit;

import io.leme.store.base.Ticker;
import java.util.OptionalLong;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Clocks, processor load, executors and watch statistics that [GroupCommit] gets from its process.
///
/// @param timeMillis the time for an envelope; [io.leme.store.command.Envelope#NO_TIME] as long as
///   a member may not know envelopes with a time
/// @param load part of all processors' time that was in use lately, see [BatchDelay]
/// @param watcherReads reads by clients of waiting watchers, see [WatchBackpressure]
/// @param completions completes callers' futures
/// @param timers runs short tasks
public record GroupCommitEnvironment(
        Ticker ticker,
        LongSupplier timeMillis,
        DoubleSupplier load,
        Supplier<OptionalLong> watcherReads,
        CompletionExecutors completions,
        ScheduledExecutorService timers) {}

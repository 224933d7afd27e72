package io.leme.store.consensus.groupcommit;

import io.leme.store.base.Ticker;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;

/// The clocks, rules and executors that [GroupCommit] gets from its process.
///
/// @param timeMillis the time for an envelope; [io.leme.store.command.Envelope#NO_TIME] as long as
///   a member may not know envelopes with a time
/// @param completions completes callers' futures
/// @param timers runs short tasks
public record GroupCommitEnvironment(
        Ticker ticker,
        LongSupplier timeMillis,
        Set<SchedulingRule> rules,
        CompletionExecutors completions,
        ScheduledExecutorService timers) {}

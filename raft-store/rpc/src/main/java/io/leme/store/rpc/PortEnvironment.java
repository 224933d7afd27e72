package io.leme.store.rpc;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.Health;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.groupcommit.CompletionExecutors;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.service.BoundedExecutor;
import io.leme.store.telemetry.CallTracer;
import io.leme.store.telemetry.Metrics;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.random.RandomGenerator;

/// The parts of the member that a client port runs on.
///
/// @param reads for work that takes too long for an event loop
/// @param scrapes renders the metrics, also while reads hang
/// @param traces present if tracing is enabled
public record PortEnvironment(
        LeaderView leadership,
        Health health,
        PeerCalls peers,
        ReadViewSource views,
        Metrics metrics,
        ScheduledExecutorService timers,
        CompletionExecutors answers,
        BoundedExecutor reads,
        BoundedExecutor scrapes,
        RandomGenerator random,
        Optional<CallTracer> traces,
        Ticker ticker,
        InstantSource clock) {}

package io.leme.gateway.server;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.outbound.EgressSelector;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.workqueue.WorkGate;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// The parts that exist before the first stage, and that all stages share.
///
/// @param clock of the timestamps in objects
/// @param wallClock of tokens, certificates, leases and audit events; no simulation advances it
/// @param nanoTime measures durations
/// @param metrics in which all parts register theirs
/// @param lifecycle receives health checks and shutdown hooks
/// @param closer receives all that a stage starts
/// @param gate that controllers and writes pass
/// @param egress the proxies of outbound connections
/// @param revocations of client certificates
/// @param tokenFile as in [ProgramRoutes]
record WiringContext(
        KindSchemas schemas,
        MemoryBudget memory,
        InstantSource clock,
        InstantSource wallClock,
        LongSupplier nanoTime,
        RequestMetrics metrics,
        Lifecycle lifecycle,
        Closer closer,
        WorkGate gate,
        EgressSelector egress,
        RevocationCheck.Source revocations,
        Function<Path, Optional<Path>> tokenFile) {}

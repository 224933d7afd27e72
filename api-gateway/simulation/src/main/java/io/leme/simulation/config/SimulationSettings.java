package io.leme.simulation.config;

import io.leme.machinery.pki.IdentityFiles;
import java.time.Duration;
import java.util.Optional;

/// The settings of the controllers, the scheduler and the simulated nodes.
///
/// @param nodes how many simulated nodes there are to be
/// @param podStartDelay from the binding of a pod until its containers start
/// @param timeScale seconds of cluster time in an idle second of wall time
/// @param signer the CA that signs certificate signing requests; empty to sign none
/// @param strict whether nothing stands in for what only a container could have done, such as
///   writing a Secret or answering as a webhook
/// @param network the addresses of pods, and the proxy
public record SimulationSettings(
        int nodes,
        Duration podStartDelay,
        long timeScale,
        Optional<IdentityFiles> signer,
        boolean strict,
        NetworkSettings network) {
    /// The flag that sets [#strict], for the warnings and events that name it.
    public static final String STRICT_FLAG = "--strict-simulation";

    /// A week in a second.
    public static final long MAX_TIME_SCALE = 604_800;

    public SimulationSettings withSigner(IdentityFiles authority) {
        return new SimulationSettings(
                nodes, podStartDelay, timeScale, Optional.of(authority), strict, network);
    }
}

package io.leme.gateway.registry.generic;

import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.release.Features;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// Dependencies that all resources share.
///
/// @param schemas fields of the kinds
/// @param admission runs before each write
/// @param clock for creation and deletion times
/// @param random for generated names, uids and the default timeouts of watches; must be thread-safe
///   and hard to guess
/// @param audit records the writes of the gateway's own controllers
/// @param nanoTime limits the time of validation rules
public record ResourceDependencies(
        KindSchemas schemas,
        AdmissionChain admission,
        InstantSource clock,
        RandomGenerator random,
        WriteAudit audit,
        LongSupplier nanoTime) {
    /// Dependencies without audit, whose validation rules are limited in steps only.
    public ResourceDependencies(
            KindSchemas schemas,
            AdmissionChain admission,
            InstantSource clock,
            RandomGenerator random) {
        this(schemas, admission, clock, random, WriteAudit.NONE, () -> 0);
    }

    /// The release that is served, with its feature gates.
    public Features features() {
        return schemas.features();
    }

    /// The same dependencies with an admission plugin that runs before all others.
    public ResourceDependencies withFirstPlugin(AdmissionPlugin first) {
        List<AdmissionPlugin> plugins = new ArrayList<>(List.of(first));
        plugins.addAll(admission.plugins());
        return new ResourceDependencies(
                schemas, new AdmissionChain(plugins), clock, random, audit, nanoTime);
    }
}

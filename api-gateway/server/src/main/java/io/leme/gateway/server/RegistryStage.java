package io.leme.gateway.server;

import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.config.ReleaseSettings;
import io.leme.gateway.inprocess.AuditedWrites;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.core.TokenRequests;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.gateway.registry.computed.ComponentStatuses;
import io.leme.gateway.registry.generic.ReadableRulesAdmission;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.review.Reviews;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The third stage: the built-in resources.
///
/// @param catalog all resources; custom and aggregated ones join it while the gateway runs
/// @param builtIn the stored resources among them
/// @param roleInformers follow roles and their bindings
record RegistryStage(
        ServedCatalog catalog, BuiltInKinds.Served builtIn, List<ResourceInformer> roleInformers) {
    static RegistryStage open(
            StorageStage storage,
            AccessStage access,
            ServiceNetwork network,
            ReleaseSettings release,
            AuditTrail audit,
            WiringContext context) {
        AdmissionChain writes = access.admission().writes();
        var dependencies =
                new ResourceDependencies(
                                context.schemas(),
                                writes,
                                context.clock(),
                                new SecureRandom(),
                                AuditedWrites.to(audit),
                                context.nanoTime())
                        .withFirstPlugin(
                                new ReadableRulesAdmission(storage.caches()::firstReadError));
        var lookup = new CatalogLookup(access.catalog());
        var tokens =
                new TokenRequests(lookup, access.authentication().accounts(), context.wallClock());
        BuiltInKinds.Served builtIn =
                BuiltInKinds.serve(
                        dependencies,
                        storage.caches(),
                        network,
                        Map.of("token", tokens),
                        access.admission().namespaceLifecycle());
        var catalog =
                new ServedCatalog(
                        builtIn.catalog(),
                        computed(storage, access, context),
                        release.runtimeConfig());
        access.catalog().bind(catalog);

        List<ResourceInformer> roleInformers = access.authorization().follow(builtIn.catalog());
        return new RegistryStage(catalog, builtIn, roleInformers);
    }

    /// The resources that are not stored.
    private static List<Resource> computed(
            StorageStage storage, AccessStage access, WiringContext context) {
        AdmissionChain admission = access.admission().reviews();
        var reviews =
                new Reviews(
                        access.authorization().authorizer(),
                        access.authenticator(),
                        admission,
                        context.wallClock());
        List<Resource> computed = new ArrayList<>(reviews.resources());
        computed.add(ComponentStatuses.resource(storage::fault, context.nanoTime()));
        return computed;
    }
}

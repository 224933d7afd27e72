package io.leme.gateway.inprocess;

import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import java.util.function.Supplier;

/// The parts of the gateway that requests from within the process need.
///
/// @param catalog the resources that are served at the moment
/// @param memory in which the objects of informers count as well
/// @param audit records the requests
public record ServedApi(
        Supplier<ResourceCatalog> catalog,
        Authorizer authorizer,
        ObjectDecoder decoder,
        PatchReader patches,
        MemoryBudget memory,
        AuditTrail audit,
        Features features,
        AggregatedApis aggregated)
        implements ApiTransport.Factory {
    public ServedApi(
            Supplier<ResourceCatalog> catalog,
            Authorizer authorizer,
            KindSchemas schemas,
            MemoryBudget memory) {
        this(
                catalog,
                authorizer,
                new ObjectDecoder(schemas),
                new PatchReader(schemas.builtIn()),
                memory,
                AuditTrail.NONE,
                schemas.features(),
                AggregatedApis.NONE);
    }

    /// The same API, whose requests are recorded in a trail.
    public ServedApi audited(AuditTrail trail) {
        return new ServedApi(
                catalog, authorizer, decoder, patches, memory, trail, features, aggregated);
    }

    /// The same API, with these servers behind its `APIService` objects.
    public ServedApi aggregating(AggregatedApis servers) {
        return new ServedApi(
                catalog, authorizer, decoder, patches, memory, audit, features, servers);
    }

    @Override
    public ApiTransport open(User user, String fieldManager) {
        return new InProcessTransport(this, user, fieldManager);
    }
}

package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.VersionConversion;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.machinery.codec.ApiObject;

/// Serves a service that is older than dual stack with the fields that it lacks, as kube-apiserver
/// does. The stored object stays as it is until its next write.
public final class ServiceDefaultsOnRead implements VersionConversion {
    private final ApiObject.Completion defaults;

    public ServiceDefaultsOnRead(ServiceNetwork network) {
        var families = new ServiceFamilies(network);
        this.defaults =
                service -> {
                    JsonNode stored = service.path("spec");
                    JsonNode served = families.withDefaults(stored);
                    if (served.equals(stored)) {
                        return false;
                    }
                    service.set("spec", served);
                    return true;
                };
    }

    @Override
    public ApiObject toServed(ApiObject stored) {
        return stored.completed(defaults);
    }

    /// A request gets these fields later, when its manager no longer comes to own them.
    @Override
    public ObjectNode treeToServed(ObjectNode stored) {
        return stored;
    }

    @Override
    public ObjectWatch toServed(ObjectWatch stored) {
        return new ConvertedWatch(stored, this);
    }
}

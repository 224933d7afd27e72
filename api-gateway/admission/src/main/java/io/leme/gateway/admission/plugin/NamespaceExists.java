package io.leme.gateway.admission.plugin;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.machinery.meta.status.ApiErrors;

/// Refuses all writes in namespaces that do not exist, also updates and deletions.
public record NamespaceExists(ObjectLookup objects) implements AdmissionPlugin {

    @Override
    public void validate(AdmissionRequest request) {
        String namespace = request.namespace();
        if (!namespace.isEmpty() && objects.namespace(namespace).isEmpty()) {
            throw ApiErrors.notFound(ObjectLookup.NAMESPACES.groupResource(), namespace);
        }
    }
}

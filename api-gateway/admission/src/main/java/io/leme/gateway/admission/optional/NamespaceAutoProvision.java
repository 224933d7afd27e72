package io.leme.gateway.admission.optional;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import java.util.function.Consumer;

/// Creates the namespace of a new object if there is none.
public final class NamespaceAutoProvision implements AdmissionPlugin {
    private final ObjectLookup objects;
    private final Consumer<String> create;

    /// @param create makes a namespace unless it exists by now
    public NamespaceAutoProvision(ObjectLookup objects, Consumer<String> create) {
        this.objects = objects;
        this.create = create;
    }

    @Override
    public void mutate(AdmissionRequest request) {
        String name = request.namespace();
        if (request.operation() == AdmissionRequest.Operation.CREATE
                && !name.isEmpty()
                && !request.dryRun()
                && objects.namespace(name).isEmpty()) {
            create.accept(name);
        }
    }
}

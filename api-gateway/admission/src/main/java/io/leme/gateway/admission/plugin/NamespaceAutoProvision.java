package io.leme.gateway.admission.plugin;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import java.util.function.Consumer;

/// Creates the namespace of a new object if there is none.
///
/// @param create makes a namespace unless it exists by now
public record NamespaceAutoProvision(ObjectLookup objects, Consumer<String> create)
        implements AdmissionPlugin {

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

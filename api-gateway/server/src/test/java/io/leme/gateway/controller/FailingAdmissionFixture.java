package io.leme.gateway.controller;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The built-in kinds as a controller sees them, with admission that a test can make fail or hang.
public abstract class FailingAdmissionFixture extends EngineFixture {
    private volatile Consumer<AdmissionRequest> webhook = _ -> {};

    protected final ResourceCatalog admitted =
            BuiltInKinds.catalog(
                    served.dependencies()
                            .withFirstPlugin(
                                    new AdmissionPlugin() {
                                        @Override
                                        public void validate(AdmissionRequest request) {
                                            webhook.accept(request);
                                        }
                                    }),
                    stores);

    protected void admitWith(Consumer<AdmissionRequest> check) {
        webhook = check;
    }

    /// @param policy null for none
    protected static void delete(
            Resource resource, ApiObject object, @Nullable PropagationPolicy policy) {
        resource.delete(
                RequestContext.GATEWAY,
                object.name(),
                new ApiDeleteOptions(false, "", "", Optional.empty(), Optional.ofNullable(policy)));
    }

    protected static List<String> left(Resource resource) {
        return names(resource.listReadable("", ListOptions.ALL));
    }
}

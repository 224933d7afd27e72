package io.leme.gateway.kind.custom;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.config.Activity;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.webhook.NoServices;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;

/// Gateways on one store, and a definition that they serve.
abstract class CustomResourceDefinitionFixture extends EngineFixture {
    private static final GroupVersionResource BOATS =
            new GroupVersionResource("a.example", "v1", "boats");
    static final NamespacedName DEFINITION = name("", "boats.a.example");
    static final NamespacedName HELD = name("default", "held");
    static final AdmissionPlugin NO_ADMISSION = new AdmissionPlugin() {};

    final Resource definitions = resource("apiextensions.k8s.io", "customresourcedefinitions");
    private final List<Gateway> gateways = new ArrayList<>();

    /// One of the gateways on the same store.
    final class Gateway {
        private final AtomicReference<ResourceCatalog> current = new AtomicReference<>(catalog);
        final CustomResourceDefinitionController controller;

        /// @param admission of custom objects
        Gateway(AdmissionPlugin admission) {
            controller =
                    CustomResourceDefinitionController.start(
                            catalog,
                            served.dependencies().withFirstPlugin(admission),
                            stores,
                            new NoServices(),
                            current::set,
                            Activity.STANDARD);
            gateways.add(this);
        }

        /// Empty while there is no definition.
        Optional<Resource> served() {
            return current.get().find(BOATS);
        }

        /// Waits until the definition is served.
        Resource boats() {
            eventually(() -> served().isPresent());
            return served().orElseThrow();
        }
    }

    @AfterEach
    void stop() {
        gateways.forEach(gateway -> gateway.controller.close());
    }

    void define() {
        define("boats", "a.example", "v1");
    }

    void define(String plural, String group, String version) {
        createIn(
                definitions,
                "",
                "{'metadata':{'name':'%1$s.%2$s','annotations':{'api-approved.kubernetes.io':"
                                .formatted(plural, group)
                        + "'unapproved'}},'spec':{'group':'%2$s','scope':'Namespaced','names':"
                                .formatted(plural, group)
                        + "{'plural':'%1$s','kind':'Boat'},'versions':[{'name':'%2$s','served':"
                                .formatted(plural, version)
                        + "true,'storage':true,'schema':{'openAPIV3Schema':{'type':'object'}}}]}}");
    }

    DeleteOutcome deleteDefinition() {
        return GatewayWrites.delete(definitions, DEFINITION);
    }

    void deleteDefinitionAndWait() {
        deleteDefinition();
        eventually(() -> definitions.list("", ListOptions.ALL).items().isEmpty());
    }

    /// Looks at the keys, because another definition of the name would show whatever they hold.
    void assertNothingComesBack() {
        assertThat(keys.range("/registry/a.example/", "/registry/a.example0", 0, 0).entries())
                .isEmpty();
    }

    void createHeld(Resource boats) {
        create(boats, "{'metadata':{'name':'held','finalizers':['x.y/hold']}}");
    }

    static void change(
            Resource resource,
            NamespacedName name,
            String subresource,
            Consumer<ObjectMeta> change) {
        GatewayWrites.edit(
                resource, name, subresource, object -> change.accept(ObjectMeta.of(object)));
    }

    static AdmissionPlugin validating(
            AdmissionRequest.Operation operation, Consumer<AdmissionRequest> action) {
        return new AdmissionPlugin() {
            @Override
            public void validate(AdmissionRequest request) {
                if (request.operation() == operation) {
                    action.accept(request);
                }
            }
        };
    }
}

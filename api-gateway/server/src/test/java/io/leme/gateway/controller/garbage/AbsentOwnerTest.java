package io.leme.gateway.controller.garbage;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.controller.garbage.GarbageCollectorClient.OwnerState;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.kind.custom.CustomResourceDefinitionController;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.ListOptions;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Owners whose definition is deleted while the collector knows their kind.
class AbsentOwnerTest extends EngineFixture {
    private final Resource definitions =
            resource("apiextensions.k8s.io", "customresourcedefinitions");
    private final AtomicReference<ResourceCatalog> current = new AtomicReference<>(catalog);
    private final GarbageCollectorClient client = new GarbageCollectorClient(_ -> _ -> false);
    private CustomResourceDefinitionController controller;

    @BeforeEach
    void start() {
        controller = serveCustomKinds(current::set);
    }

    @AfterEach
    void stop() {
        controller.close();
    }

    @Test
    void anOwnerIsNotAbsentByAnOutdatedDefinition() {
        define("boats");
        client.setCatalog(current.get());
        undefine("boats");
        OwnerGraphNode dependent = createOwnerAndDependent(define("ships"));

        assertThatThrownBy(() -> stateOfOwner(dependent, Optional.empty()))
                .hasMessageContaining("the definition of boats.a.example has changed");

        client.setCatalog(current.get());
        assertThat(stateOfOwner(dependent, Optional.empty())).isEqualTo(OwnerState.PRESENT);
    }

    @Test
    void anOwnerThatWentWithItsDefinitionIsAbsent() {
        Resource boats = define("boats");
        OwnerGraphNode dependent = createOwnerAndDependent(boats);

        undefine("boats");

        client.setCatalog(current.get());
        assertThat(stateOfOwner(dependent, Optional.of(boats))).isEqualTo(OwnerState.ABSENT);
    }

    private OwnerState stateOfOwner(OwnerGraphNode dependent, Optional<Resource> former) {
        return client.stateOf(dependent.owners().getFirst(), dependent, former);
    }

    private OwnerGraphNode createOwnerAndDependent(Resource kind) {
        ApiObject owner =
                create(
                        kind,
                        "{'apiVersion':'a.example/v1','kind':'Boat','metadata':{'name':'one'}}");
        String dependent =
                """
                {'metadata':{'name':'owned','ownerReferences':[
                 {'apiVersion':'a.example/v1','kind':'Boat','name':'one','uid':'%s'}]}}
                """
                        .formatted(owner.meta().uid());
        return OwnerGraphNode.of(configMaps, create(configMaps, dependent));
    }

    private Resource define(String plural) {
        String definition =
                """
                {'metadata':{'name':'%1$s.a.example'},'spec':{'group':'a.example',
                 'scope':'Namespaced','names':{'plural':'%1$s','kind':'Boat'},
                 'versions':[{'name':'v1','served':true,'storage':true,
                  'schema':{'openAPIV3Schema':{'type':'object'}}}]}}
                """
                        .formatted(plural);
        createIn(definitions, "", definition);
        assertEventually(() -> assertThat(served(plural)).isPresent());
        return served(plural).orElseThrow();
    }

    private void undefine(String plural) {
        GatewayWrites.delete(definitions, name("", plural + ".a.example"));
        assertEventually(() -> {
            assertThat(definitions.list("", ListOptions.ALL).items()).isEmpty();
            assertThat(served(plural)).isEmpty();
        });
    }

    private Optional<Resource> served(String plural) {
        return current.get().find(new GroupVersionResource("a.example", "v1", plural));
    }
}

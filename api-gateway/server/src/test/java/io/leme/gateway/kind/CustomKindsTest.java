package io.leme.gateway.kind;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.controller.garbage.GarbageCollector;
import io.leme.gateway.kind.custom.CustomResourceDefinitionController;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.UnservedKinds;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// Kinds whose definitions change or go.
class CustomKindsTest extends EngineFixture {
    private static final NamespacedName DEFINITION = name("", "boats.a.example");
    private static final NamespacedName BOAT = name("default", "one");

    private final Resource definitions =
            resource("apiextensions.k8s.io", "customresourcedefinitions");
    private final AtomicReference<ResourceCatalog> current = new AtomicReference<>(catalog);

    @Test
    void nothingIsCreatedOfAKindThatIsGoingAway() {
        String why =
                "boats.a.example \"two\" is forbidden: create not allowed while custom resource "
                        + "definition is terminating";
        try (CustomResourceDefinitionController _ = serveCustomKinds(current::set)) {
            define("v1");
            create(boats("v1"), "{'metadata':{'name':'one','finalizers':['x.y/hold']}}");
            inForce(() -> GatewayWrites.delete(definitions, DEFINITION));

            assertRefused(403, why, () -> create(boats("v1"), "{'metadata':{'name':'two'}}"));
            assertRefused(
                    403,
                    why,
                    () ->
                            boats("v1")
                                    .apply(
                                            RequestContext.GATEWAY,
                                            name("default", "two"),
                                            "",
                                            tree("{'metadata':{'name':'two'}}"),
                                            WriteOptions.DEFAULT));
            GatewayWrites.edit(
                    boats("v1"), BOAT, "", boat -> ObjectMeta.of(boat).setFinalizers(List.of()));
            eventually(() -> definitions.list("", ListOptions.ALL).items().isEmpty());
        }
    }

    @Test
    void aKindIsNotAbsentWhileItsDefinitionIsUnreadableOrNotServedYet() {
        var boats = new GroupVersionResource("a.example", "v1", "boats");
        var builtIn = new UnservedKinds(catalog);
        builtIn.requireAbsent(boats);
        try (CustomResourceDefinitionController _ = serveCustomKinds(current::set)) {
            define("v1");
            eventually(() ->
                    definitions.get(DEFINITION, "").tree().toString().contains("Established"));
        }
        new UnservedKinds(current.get())
                .requireAbsent(new GroupVersionResource("a.example", "v2", "boats"));
        assertRefused(503, "boats.a.example is not served yet", () -> builtIn.requireAbsent(boats));

        String key = "/registry/apiextensions.k8s.io/customresourcedefinitions/boats.a.example";
        keys.put(key, new byte[] {1}, definitions.get(DEFINITION, "").resourceVersion());

        assertThatThrownBy(() -> builtIn.requireAbsent(boats)).hasMessageContaining(key);
    }

    @Test
    void whatWaitsForItsDependentsIsLetGoInANewStoredVersionToo() {
        try (GarbageCollector collector =
                        GarbageCollector.start(catalog, _ -> false, _ -> _ -> false);
                CustomResourceDefinitionController _ =
                        serveCustomKinds(all -> {
                            collector.follow(all);
                            current.set(all);
                        })) {
            define("v1");
            JsonNode spec = definition("v1", "v2").path("spec");
            inForce(() ->
                    GatewayWrites.edit(
                            definitions,
                            DEFINITION,
                            "",
                            definition -> definition.set("spec", spec)));
            create(
                    boats("v2"),
                    "{'apiVersion':'a.example/v2','kind':'Boat','metadata':{'name':'one'}}");
            GatewayWrites.delete(boats("v2"), BOAT, PropagationPolicy.FOREGROUND);

            eventually(() -> boats("v2").list("", ListOptions.ALL).items().isEmpty());
        }
    }

    @Test
    void whoWritesTheStatusChangesNothingElse() {
        try (CustomResourceDefinitionController _ = serveCustomKinds(current::set)) {
            ObjectNode definition = definition("v1");
            ((ObjectNode) definition.at("/spec/versions/0"))
                    .putObject("subresources")
                    .putObject("status");
            definition
                    .withObject("/spec/versions/0/schema/openAPIV3Schema")
                    .put("x-kubernetes-preserve-unknown-fields", true);
            define(definition);
            ApiObject boat = create(boats("v1"), "{'metadata':{'name':'one','labels':{'a':'b'}}}");
            ObjectNode wanted = boat.copy();
            ObjectMeta.of(wanted).set("resourceVersion", Long.toString(boat.resourceVersion()));
            ObjectMeta.of(wanted).setFinalizers(List.of("x.y/hold"));
            ObjectMeta.of(wanted).writable().remove("labels");
            wanted.putObject("status").put("afloat", true);

            ObjectNode after = GatewayWrites.update(boats("v1"), BOAT, "status", wanted).tree();

            assertThat(after.at("/status/afloat").asBoolean()).isTrue();
            assertThat(ObjectMeta.of(after).finalizers()).isEmpty();
            assertThat(ObjectMeta.of(after).labels()).containsEntry("a", "b");
            assertThat(after.at("/metadata/managedFields").toString())
                    .contains("\"subresource\":\"status\"");
        }
    }

    private void define(String version) {
        define(definition(version));
    }

    private void define(ObjectNode definition) {
        inForce(() -> GatewayWrites.create(definitions, "", definition));
    }

    /// Changes something about the definition, and waits until it is served so.
    private void inForce(Runnable change) {
        ResourceCatalog before = current.get();
        change.run();
        eventually(() -> !current.get().equals(before));
    }

    /// Waits for the version, because the last catalog may be that of a change of the status.
    private Resource boats(String version) {
        var boats = new GroupVersionResource("a.example", version, "boats");
        eventually(() -> current.get().find(boats).isPresent());
        return current.get().find(boats).orElseThrow();
    }

    /// @param versions all served; the last is stored
    private static ObjectNode definition(String... versions) {
        ObjectNode definition =
                tree(
                        "{'metadata':{'name':'boats.a.example'},'spec':{'group':'a.example',"
                                + "'scope':'Namespaced','names':{'plural':'boats',"
                                + "'kind':'Boat'}}}");
        ArrayNode all = definition.withObjectProperty("spec").putArray("versions");
        for (String version : versions) {
            all.add(
                    tree(
                            "{'name':'%s','served':true,'storage':false,'schema':"
                                            .formatted(version)
                                    + "{'openAPIV3Schema':{'type':'object'}}}"));
        }
        ((ObjectNode) all.get(all.size() - 1)).put("storage", true);
        return definition;
    }
}

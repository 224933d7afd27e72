package io.leme.gateway.registry.generic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Field managers of a custom kind with several versions, whose `spec` has no schema.
class CustomFieldManagersTest extends EngineFixture {
    private static final NamespacedName BOAT = name("default", "b");

    private final Resource definitions =
            resource("apiextensions.k8s.io", "customresourcedefinitions");
    private ResourceCatalog custom = catalog;

    @BeforeEach
    void defineTwoVersions() {
        define(version("v2", true));
    }

    @Test
    void eachManagerOwnsFieldsInItsOwnVersion() {
        create(boats("v2"), "{'metadata':{'name':'b'},'spec':{'a':1}}");
        ObjectNode boat = apply("v1", "one", "{'b':{'c':1}}");

        JsonNode entries = boat.at("/metadata/managedFields");
        assertThat(entries.findValuesAsText("apiVersion"))
                .containsExactly("a.example/v1", "a.example/v2");
        assertThat(entries.findValues("f:spec"))
                .containsExactly(
                        tree("{'.':{},'f:b':{'.':{},'f:c':{}}}"), tree("{'.':{},'f:a':{}}"));
    }

    @Test
    void aFieldStaysWhileItIsOwnedInAnotherVersion() {
        apply("v1", "one", "{'a':1,'b':1,'c':1}");
        apply("v2", "two", "{'b':1}");

        assertThat(apply("v2", "one", "{'c':2}").path("spec")).isEqualTo(tree("{'b':1,'c':2}"));
    }

    @Test
    void aManagerCountsUntilItsVersionIsRemoved() {
        apply("v2", "two", "{'a':1}");

        define(version("v2", false));
        assertRefused(
                409,
                "Apply failed with 1 conflict: conflict with \"two\": .spec.a",
                () -> apply("v1", "one", "{'a':2}"));

        define(version("v3", true));
        assertThat(apply("v1", "one", "{'a':2}").findValuesAsText("manager"))
                .containsExactly("one");
    }

    @Test
    void aStoredEntryThatOwnsTheSpecAsAWholeCanRemoveItsParts() {
        ObjectNode boat = apply("v1", "one", "{'a':1,'b':1}").deepCopy();
        ((ObjectNode) boat.findValue("f:spec")).removeAll();
        GatewayWrites.update(boats("v1"), BOAT, "", boat);

        assertThat(apply("v1", "one", "{'a':1}").path("spec")).isEqualTo(tree("{'a':1}"));
    }

    private static String version(String name, boolean isServed) {
        return """
        {'name':'%s','served':%s,'storage':%s,'schema':{'openAPIV3Schema':
         {'type':'object','x-kubernetes-preserve-unknown-fields':true}}}
        """
                .formatted(name, isServed, name.equals("v1"));
    }

    private void define(String secondVersion) {
        String definition =
                """
                {'metadata':{'name':'boats.a.example'},'spec':{'group':'a.example',
                 'scope':'Namespaced','names':{'plural':'boats','kind':'Boat'},'versions':[%s,%s]}}
                """
                        .formatted(version("v1", true), secondVersion);
        definitions.apply(
                RequestContext.GATEWAY,
                name("", "boats.a.example"),
                "",
                tree(definition),
                WriteOptions.DEFAULT);
        serveCustomKinds(published -> custom = published).close();
    }

    private Resource boats(String version) {
        return custom.find(new GroupVersionResource("a.example", version, "boats")).orElseThrow();
    }

    private ObjectNode apply(String version, String manager, String spec) {
        ObjectNode boat = tree("{'kind':'Boat','metadata':{'name':'b'},'spec':" + spec + "}");
        boat.put("apiVersion", "a.example/" + version);
        var options = new WriteOptions(false, manager, FieldValidation.STRICT, false);
        return boats(version)
                .apply(RequestContext.GATEWAY, BOAT, "", boat, options)
                .object()
                .tree();
    }
}

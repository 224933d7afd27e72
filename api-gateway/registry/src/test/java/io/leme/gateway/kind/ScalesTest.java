package io.leme.gateway.kind;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.custom.CustomResourceDefinitionController;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Whoever writes a scale changes one number of the object behind it.
class ScalesTest extends EngineFixture {
    private static final GroupVersionResource BOATS =
            new GroupVersionResource("a.example", "v1", "boats");

    /// A way of writing seven replicas.
    enum Way {
        UPDATE(""),
        JSON_PATCH("[{'op':'replace','path':'/spec/replicas','value':7}]"),
        MERGE_PATCH("{'spec':{'replicas':7}}"),
        STRATEGIC_MERGE_PATCH("{'spec':{'replicas':7}}"),
        APPLY("");

        private final String patch;

        Way(String patch) {
            this.patch = patch;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWorkloadStaysWhatItIsAndSaysWhoScaledIt(Way way) {
        for (String plural : new String[] {"deployments", "replicasets", "statefulsets"}) {
            assertScaled(resource("apps", plural), way, "{'matchLabels':{'a':'b'}}");
        }
        assertScaled(resource("", "replicationcontrollers"), way, "{'a':'b'}");
    }

    private void assertScaled(Resource workloads, Way way, String selector) {
        ApiObject before = create(workloads, workload(workloads, selector));

        ObjectNode scale = write(workloads, way);

        ObjectNode after = workloads.get(before.name(), "").tree();
        assertThat(scale.path("kind").asText()).isEqualTo("Scale");
        assertThat(scale.at("/spec/replicas").asInt()).isEqualTo(7);
        assertThat(scale.path("metadata").has("managedFields")).isFalse();
        ObjectNode expected = before.copy();
        expected.withObject("/spec").put("replicas", 7);
        expected.set("metadata", after.path("metadata"));
        assertThat(after).isEqualTo(expected);
        assertThat(after.at("/metadata/managedFields"))
                .filteredOn(each -> each.at("/fieldsV1/f:spec").has("f:replicas"))
                .containsExactly(
                        entry(
                                way,
                                before.tree().path("apiVersion").asText(),
                                "{'f:spec':{'f:replicas':{}}}"));
    }

    @ParameterizedTest
    @EnumSource(names = "STRATEGIC_MERGE_PATCH", mode = EnumSource.Mode.EXCLUDE)
    void aCustomObjectHasItsReplicasWhereItsDefinitionSays(Way way) {
        AtomicReference<ResourceCatalog> current = new AtomicReference<>(catalog);
        try (CustomResourceDefinitionController _ = serveCustomKinds(current::set)) {
            create(
                    resource("apiextensions.k8s.io", "customresourcedefinitions"),
                    "{'metadata':{'name':'boats.a.example'},'spec':{'group':'a.example',"
                            + "'scope':'Namespaced','names':{'plural':'boats','kind':'Boat'},"
                            + "'versions':[{'name':'v1','served':true,'storage':true,'schema':"
                            + "{'openAPIV3Schema':{'type':'object','properties':{'spec':{'type':"
                            + "'object','properties':{'crew':{'type':'object','properties':"
                            + "{'size':{'type':'integer'}}}}}}}},'subresources':{'scale':"
                            + "{'specReplicasPath':'.spec.crew.size',"
                            + "'statusReplicasPath':'.status.size'}}}]}}");
            eventually(() -> current.get().find(BOATS).isPresent());
            Resource boats = current.get().find(BOATS).orElseThrow();
            create(
                    boats,
                    "{'apiVersion':'a.example/v1','kind':'Boat','metadata':{'name':'a'},"
                            + "'spec':{'crew':{'size':2}}}");

            write(boats, way);

            ObjectNode after = boats.get(name("default", "a"), "").tree();
            assertThat(after.path("apiVersion").asText()).isEqualTo("a.example/v1");
            assertThat(after.path("kind").asText()).isEqualTo("Boat");
            assertThat(after.path("spec")).isEqualTo(tree("{'crew':{'size':7}}"));
            assertThat(after.at("/metadata/managedFields"))
                    .filteredOn(each -> each.at("/fieldsV1/f:spec/f:crew").has("f:size"))
                    .containsExactly(
                            entry(way, "a.example/v1", "{'f:spec':{'f:crew':{'f:size':{}}}}"));
        }
    }

    @Test
    void whoOwnsTheReplicasIsAskedByWhoAppliesAScale() {
        Resource deployments = resource("apps", "deployments");
        create(deployments, workload(deployments, "{'matchLabels':{'a':'b'}}"));
        apply(deployments, "one", 3, true);

        assertRefused(
                409,
                "Apply failed with 1 conflict: conflict with \"one\" with subresource \"scale\": "
                        + ".spec.replicas",
                () -> apply(deployments, "two", 4, false));
        apply(deployments, "two", 3, false);
        apply(deployments, "two", 4, true);

        ObjectNode after = deployments.get(name("default", "a"), "").tree();
        assertThat(after.at("/spec/replicas").asInt()).isEqualTo(4);
        assertThat(after.at("/metadata/managedFields"))
                .filteredOn(each -> each.path("subresource").asText().equals("scale"))
                .extracting(each -> each.path("manager").asText())
                .containsExactly("two");
    }

    @Test
    void aScaleOfNothingIsNotFound() {
        assertRefused(
                404,
                "deployments.apps \"a\" not found",
                () -> apply(resource("apps", "deployments"), "one", 3, true));
    }

    private ObjectNode write(Resource resource, Way way) {
        NamespacedName name = name("default", "a");
        WriteOptions options = new WriteOptions(false, "scaler", FieldValidation.STRICT, true);
        return switch (way) {
            case UPDATE -> {
                ObjectNode scale = resource.get(name, "scale", "").copy();
                scale.withObject("/spec").put("replicas", 7);
                ObjectMeta.of(scale).set("resourceVersion", "");
                yield resource.update(RequestContext.GATEWAY, name, "scale", scale, options)
                        .object()
                        .tree();
            }
            case APPLY -> apply(resource, "scaler", 7, true);
            case JSON_PATCH, MERGE_PATCH, STRATEGIC_MERGE_PATCH ->
                    resource.patch(
                                    RequestContext.GATEWAY,
                                    name,
                                    "scale",
                                    new PatchReader(schemas)
                                            .read(
                                                    PatchType.valueOf(way.name()),
                                                    SingleQuotedJson.bytes(way.patch),
                                                    resource.definition().kind()),
                                    options)
                            .object()
                            .tree();
        };
    }

    private static ObjectNode apply(
            Resource resource, String manager, int replicas, boolean force) {
        return resource.apply(
                        RequestContext.GATEWAY,
                        name("default", "a"),
                        "scale",
                        tree(
                                "{'apiVersion':'autoscaling/v1','kind':'Scale',"
                                        + "'spec':{'replicas':%d}}".formatted(replicas)),
                        new WriteOptions(false, manager, FieldValidation.STRICT, force))
                .object()
                .tree();
    }

    private static ObjectNode entry(Way way, String apiVersion, String fields) {
        ObjectNode entry =
                tree(
                        "{'manager':'scaler','operation':'%s','apiVersion':'%s',"
                                        .formatted(
                                                way == Way.APPLY ? "Apply" : "Update", apiVersion)
                                + "'fieldsType':'FieldsV1','subresource':'scale'}");
        entry.set("fieldsV1", tree(fields));
        return entry;
    }

    private static String workload(Resource workloads, String selector) {
        GroupVersionKind kind = workloads.definition().kind();
        return "{'kind':'%s','apiVersion':'%s',".formatted(kind.kind(), kind.apiVersion())
                + "'metadata':{'name':'a'},'spec':{'replicas':2,'selector':"
                + selector
                + ",'template':{'metadata':{'labels':{'a':'b'}},'spec':{'containers':"
                + "[{'name':'c','image':'a'}]}}}}";
    }
}

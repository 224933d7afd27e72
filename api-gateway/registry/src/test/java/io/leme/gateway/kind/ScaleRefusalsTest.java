package io.leme.gateway.kind;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.custom.CustomResourceDefinitionController;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiStatus;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Scales that can't be read or written.
class ScaleRefusalsTest extends EngineFixture {
    private static final GroupVersionResource BOATS =
            new GroupVersionResource("a.example", "v1", "boats");
    private static final String WORKLOAD =
            "{'metadata':{'name':'a'},'spec':{'selector':{'matchLabels':{'a':'b'}},'template':"
                    + "{'metadata':{'labels':{'a':'b'}},"
                    + "'spec':{'containers':[{'name':'c','image':'a'}]}}}}";

    @ParameterizedTest
    @ValueSource(ints = {0, 7})
    void absentReplicasOfACustomObjectAreNotZero(int wanted) {
        withBoats(boats -> {
            NamespacedName name = create(boats, boat("")).name();
            String field = "the spec replicas field \".spec.crew.size\"";

            assertRefused(
                    500,
                    "Internal error occurred: " + field + " does not exist",
                    () -> boats.get(name, "scale", ""));
            assertRefused(
                    400,
                    field + " cannot be empty",
                    () -> GatewayWrites.patch(boats, name, "scale", ObjectNode::deepCopy));

            ObjectPatch resize =
                    ObjectPatch.editing(scale -> scale.withObject("/spec").put("replicas", wanted));
            GatewayWrites.patch(boats, name, "scale", resize);
            assertThat(boats.get(name, "scale", "").tree().at("/spec/replicas").asInt())
                    .isEqualTo(wanted);
        });
    }

    @Test
    void theSelectorOfACustomObjectIsAText() {
        withBoats(boats -> {
            for (String wrong : List.of("7", "['a=b']", "{'matchLabels':{'a':'b'}}")) {
                assertThatThrownBy(() -> create(boats, boat("'flag':" + wrong)))
                        .hasMessageContaining(
                                ".spec.flag: Invalid value: \"\": .spec.flag accessor")
                        .hasMessageEndingWith("expected string");
            }

            NamespacedName name = create(boats, boat("'crew':{'size':0},'flag':'a=b'")).name();

            assertThat(boats.get(name, "scale", "").tree().path("status"))
                    .isEqualTo(tree("{'replicas':0,'selector':'a=b'}"));
        });
    }

    private void withBoats(Consumer<Resource> test) {
        AtomicReference<ResourceCatalog> current = new AtomicReference<>(catalog);
        try (CustomResourceDefinitionController _ = serveCustomKinds(current::set)) {
            create(
                    resource("apiextensions.k8s.io", "customresourcedefinitions"),
                    "{'metadata':{'name':'boats.a.example'},'spec':{'group':'a.example',"
                            + "'scope':'Namespaced','names':{'plural':'boats','kind':'Boat'},"
                            + "'versions':[{'name':'v1','served':true,'storage':true,'schema':"
                            + "{'openAPIV3Schema':{'type':'object','properties':{'spec':{'type':"
                            + "'object','properties':{'flag':"
                            + "{'x-kubernetes-preserve-unknown-fields':true},"
                            + "'crew':{'type':'object','properties':"
                            + "{'size':{'type':'integer'}}}}}}}},'subresources':{'scale':"
                            + "{'specReplicasPath':'.spec.crew.size',"
                            + "'labelSelectorPath':'.spec.flag',"
                            + "'statusReplicasPath':'.status.size'}}}]}}");
            eventually(() -> current.get().find(BOATS).isPresent());
            test.accept(current.get().find(BOATS).orElseThrow());
        }
    }

    private static String boat(String spec) {
        return "{'apiVersion':'a.example/v1','kind':'Boat','metadata':{'name':'a'},'spec':{%s}}"
                .formatted(spec);
    }

    @ParameterizedTest
    @CsvSource({
        "replicasets,uid",
        "replicasets,resourceVersion",
        "statefulsets,uid",
        "statefulsets,resourceVersion"
    })
    void theScaleOfAnotherObjectOrVersionIsAConflict(String plural, String field) {
        Resource workloads = resource("apps", plural);
        NamespacedName name = create(workloads, WORKLOAD).name();
        ObjectPatch other = ObjectPatch.editing(scale -> ObjectMeta.of(scale).set(field, "98765"));

        ApiStatus refused = refusalOf(() -> GatewayWrites.patch(workloads, name, "scale", other));
        assertThat(refused.code()).isEqualTo(409);
    }
}

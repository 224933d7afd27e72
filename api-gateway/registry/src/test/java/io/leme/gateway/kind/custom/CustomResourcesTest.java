package io.leme.gateway.kind.custom;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Objects of a kind that a definition describes.
class CustomResourcesTest extends EngineFixture {
    private static final GroupVersionResource BOATS =
            new GroupVersionResource("a.example", "v1", "boats");
    private static final String SPEC =
            "'spec':{'type':'object','properties':{'crew':{'type':'integer','default':2},"
                    + "'replicas':{'type':'integer'},'name':{'type':'string'},'cargo':{'type':"
                    + "'object','x-kubernetes-preserve-unknown-fields':true},'ports':{'type':"
                    + "'array','items':{'type':'object','properties':{'name':{'type':'string'},"
                    + "'depth':{'type':'integer','default':%d}}}}}}";
    private static final String DEFINITION =
            "{'metadata':{'name':'boats.a.example'},'spec':{'group':'a.example','scope':"
                    + "'Namespaced','names':{'plural':'boats','kind':'Boat'},'versions':[{'name':"
                    + "'v1','served':true,'storage':true,'selectableFields':[{'jsonPath':"
                    + "'.spec.name'}],'subresources':{'status':{},'scale':{'specReplicasPath':"
                    + "'.spec.replicas','statusReplicasPath':'.status.replicas'}},'schema':"
                    + "{'openAPIV3Schema':{'type':'object','properties':{"
                    + SPEC
                    + ",'status':{'type':'object','x-kubernetes-preserve-unknown-fields':true}}}}"
                    + "}]}}";

    private final AtomicReference<ResourceCatalog> current = new AtomicReference<>(catalog);
    private CustomResourceDefinitionController controller;

    @BeforeEach
    void define() {
        controller = serveCustomKinds(current::set);
        createIn(definitions(), "", DEFINITION.formatted(5));
        eventually(() -> current.get().find(BOATS).isPresent());
        // A test that updates the definition would conflict with this write of its status.
        eventually(() ->
                definitions()
                        .get(name("", "boats.a.example"), "")
                        .tree()
                        .at("/status/conditions")
                        .valueStream()
                        .anyMatch(each ->
                                each.path("type").asText().equals("Established")
                                        && each.path("status").asText().equals("True")));
    }

    @AfterEach
    void stop() {
        controller.close();
    }

    @Test
    void whatIsMissingGetsItsDefaultAtEveryDepth() {
        ApiObject boat = create(boats(), boat("'ports':[{'name':'a'},{'depth':7}]"));

        assertThat(boat.tree().path("spec"))
                .isEqualTo(tree("{'ports':[{'name':'a','depth':5},{'depth':7}],'crew':2}"));
        assertThat(create(boats(), boat("").replace("one", "two")).tree().path("spec"))
                .isEqualTo(tree("{'crew':2}"));
    }

    @Test
    void aDefaultThatCameLaterIsThereWhenAnOlderObjectIsRead() {
        ApiObject boat = create(boats(), boat("'ports':[{'name':'a'}]"));

        ApiObject definition = definitions().get(name("", "boats.a.example"), "");
        String later =
                definition
                        .tree()
                        .toString()
                        .replace(
                                "\"name\":{\"type\":\"string\"},\"cargo\"",
                                "\"name\":{\"type\":\"string\",\"default\":\"Anna\"},\"cargo\"");

        update(definitions(), definition, later);
        eventually(() -> boats().get(boat.name(), "").tree().at("/spec/name").isTextual());

        ApiObject read = boats().get(boat.name(), "");
        assertThat(read.tree().at("/spec/name").asText()).isEqualTo("Anna");
        assertThat(read.resourceVersion()).isEqualTo(boat.resourceVersion());
    }

    @Test
    void unknownFieldsAreDroppedExceptWhereTheSchemaKeepsThem() {
        ApiObject boat = create(boats(), boat(""));
        List<String> warnings = new ArrayList<>();
        String patch = "{'spec':{'mast':1,'cargo':{'tea':{'kilos':5}}}}";

        ObjectNode after = patch(boat, warnings, patch, FieldValidation.WARN);

        assertThat(after.path("spec")).isEqualTo(tree("{'crew':2,'cargo':{'tea':{'kilos':5}}}"));
        assertThat(warnings).containsExactly("unknown field \"spec.mast\"");
        assertThatThrownBy(() -> patch(boat, warnings, patch, FieldValidation.STRICT))
                .hasMessageContaining("unknown field \"spec.mast\"");
    }

    @Test
    void theGenerationCountsWhatIsNeitherMetadataNorStatus() {
        ApiObject boat = create(boats(), boat(""));

        assertThat(generation(boat, "{'metadata':{'labels':{'a':'b'}}}")).isEqualTo(1);
        assertThat(generation(boat, "{'status':{'afloat':true}}")).isEqualTo(1);
        assertThat(generation(boat, "{'spec':{'crew':3}}")).isEqualTo(2);
        assertThat(boats().get(boat.name(), "").tree().has("status")).isFalse();
    }

    @Test
    void anUpdateNamesTheVersionThatItChanges() {
        ApiObject boat = create(boats(), boat(""));

        assertRefused(
                422,
                "boats.a.example \"one\" is invalid: metadata.resourceVersion: Invalid value: 0:"
                        + " must be specified for an update",
                () -> update(boats(), boat, boat("'crew':3")));
    }

    @Test
    void replicasAreANumberThatScalesCanShow() {
        assertRefused(
                422,
                "Boat.a.example \"one\" is invalid: .spec.replicas: Invalid value: -1: should be a"
                        + " non-negative integer",
                () -> create(boats(), boat("'replicas':-1")));
        assertRefused(
                422,
                "Boat.a.example \"one\" is invalid: .spec.replicas: Invalid value: 2147483648:"
                        + " should be less than or equal to 2147483647",
                () -> create(boats(), boat("'replicas':2147483648")));
    }

    @Test
    void boatsAreSelectedByTheFieldsThatTheDefinitionNames() {
        create(boats(), boat("'name':'Anna'"));
        create(boats(), boat("'name':'Berta'").replace("one", "two"));

        assertThat(names(boats().list("default", select("spec.name=Berta"))))
                .containsExactly("two");
        assertRefused(
                400,
                "field label not supported: spec.crew",
                () -> boats().list("default", select("spec.crew=2")));
    }

    private Resource definitions() {
        return resource("apiextensions.k8s.io", "customresourcedefinitions");
    }

    private Resource boats() {
        return current.get().find(BOATS).orElseThrow();
    }

    private static String boat(String spec) {
        return "{'apiVersion':'a.example/v1','kind':'Boat','metadata':{'name':'one'},'spec':{"
                + spec
                + "}}";
    }

    private long generation(ApiObject boat, String patch) {
        return patch(boat, new ArrayList<>(), patch, FieldValidation.WARN)
                .at("/metadata/generation")
                .asLong();
    }

    private ObjectNode patch(
            ApiObject boat, List<String> warnings, String patch, FieldValidation validation) {
        byte[] body = SingleQuotedJson.bytes(patch);
        return boats().patch(
                        new RequestContext(RequestContext.GATEWAY.requester(), warnings::add),
                        boat.name(),
                        "",
                        new PatchReader(schemas)
                                .read(PatchType.MERGE_PATCH, body, boats().definition().kind()),
                        new WriteOptions(false, "", validation, false))
                .object()
                .tree();
    }
}

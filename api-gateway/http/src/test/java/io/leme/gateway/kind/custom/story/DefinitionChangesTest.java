package io.leme.gateway.kind.custom.story;

import static io.leme.gateway.kind.custom.story.StoryServer.JSON;
import static io.leme.gateway.kind.custom.story.StoryServer.TABLE;
import static io.leme.gateway.kind.custom.story.StoryServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.custom.story.StoryServer.Answer;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Custom objects outlive the changes of their definition. In schemas, `$` is that of a string.
class DefinitionChangesTest {
    private static final String APPLY = "application/apply-patch+yaml";
    private static final String MERGE = "application/merge-patch+json";
    private static final String BLUE = "'colour':{'type':'string','default':'blue'}";
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    @AutoClose private static HeapStoryServer server;

    private final String group = "g" + NUMBERS.incrementAndGet() + ".example";
    private final String definition =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/things." + group;
    private String storage = "v1";
    private boolean webhook;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = new HeapStoryServer(folder);
    }

    @Test
    void selectorsSeeLaterDefaults() {
        define("'a':$");
        create("v1", "a", "{}");
        define(BLUE);

        assertThat(names("v1", "?fieldSelector=spec.colour%3Dblue")).containsExactly("a");

        define(BLUE.replace("blue", "red"));
        assertThat(names("v1", "?fieldSelector=spec.colour%3Dblue")).isEmpty();
    }

    @Test
    void selectorsSeeConvertedObjects() {
        webhook = true;
        define(BLUE, "'color':$");
        create("v2", "b", "{'color':'blue'}");
        create("v2", "r", "{'color':'red'}");

        assertThat(names("v2", "?fieldSelector=spec.color%3Dblue")).containsExactly("b");
        server.conversions.set(0);
        assertThat(names("v2", "?labelSelector=tint%3Dred")).containsExactly("r");
        assertThat(server.conversions).hasValue(1);

        send("DELETE", things("v2") + "?fieldSelector=spec.color!%3Dblue", JSON, "");
        assertThat(names("v2", "")).containsExactly("b");
    }

    @Test
    void anObjectThatAMigrationHasMissedIsConverted() {
        webhook = true;
        define(BLUE, "'color':$");
        create("v1", "b", "{}");
        storage = "v2";
        define(BLUE, "'color':$");
        send("PATCH", definition + "/status", MERGE, "{'status':{'storedVersions':['v2']}}");
        define(BLUE, "'color':$");

        assertThat(names("v2", "?fieldSelector=spec.color!%3Dblue")).isEmpty();
        assertThat(get("v2", "/b").path("spec")).isEqualTo(json("{'color':'blue'}"));
    }

    @Test
    void aFieldThatHasLeftTheSchemaIsGoneForReadersWritersAndTheHistory() {
        String fixed =
                "'f':{'type':'object','x-kubernetes-validations':[{'rule':'self == oldSelf'}],"
                        + "'properties':{%s}}";
        define("'old':$," + fixed.formatted("'a':$,'old':$"));
        for (String name : List.of("a", "b")) {
            create("v1", name, "{'old':'x','f':{'a':'1','old':'x'}}");
        }
        long revision =
                send("PATCH", things("v1") + "/b", MERGE, "{'metadata':{'finalizers':['a.b/f']}}")
                        .at("/metadata/resourceVersion")
                        .asLong();
        define(fixed.formatted("'a':$"));

        JsonNode read = get("v1", "/a");
        JsonNode replaced =
                send("PUT", things("v1") + "/a?fieldValidation=Strict", JSON, read.toString());
        JsonNode freed =
                send(
                        "PATCH",
                        things("v1") + "/b",
                        MERGE,
                        "{'metadata':{'finalizers':null,'labels':{'x':'y'}}}");
        JsonNode past =
                resource()
                        .at(revision, () -> {})
                        .get(new NamespacedName("default", "a"), "")
                        .tree();

        assertThat(List.of(read, replaced, freed, past))
                .allSatisfy(each -> {
                    assertThat(each.path("spec")).isEqualTo(json("{'f':{'a':'1'}}"));
                    assertThat(each.at("/metadata/generation").asInt()).isOne();
                });
    }

    @Test
    void aWatchEndsWithTheSpecOfItsDefinitionAndIsNotResumedIfObjectsChange() {
        define("'a':$");
        Supplier<Answer> watch = server.open("GET", things("v1") + "?watch=1", JSON, "");
        labelDefinition();
        String revision = create("v1", "a", "{'a':'1'}").at("/metadata/resourceVersion").asText();
        assertThat(names("v1", "")).containsExactly("a");

        storage = "v2";
        define("'a':$," + BLUE, "'a':$," + BLUE);
        create("v1", "b", "{}");
        assertThat(names("v1", "")).containsExactly("a", "b");

        assertThat(watch.get().body())
                .hasLineCount(1)
                .contains(group + "/v1")
                .doesNotContain("/v2");
        assertThat(get("v1", "?watch=1&resourceVersion=" + revision).at("/object/code").asInt())
                .isEqualTo(410);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    'a':{'type':'string','maxLength':5,'description':'d'} | true
                    'a':$,'new':$                                         | true
                    'a':{'type':'string','default':'d'}                   | true
                    'a':$,'hidden':$                                      | false
                    'a':$,'new':{'type':'string','default':'d'}           | false
                    'other':$                                             | false
                    """)
    void aWatchResumesAfterAChangeThatLeavesTheObjectsAsTheyAre(String fields, boolean resumes) {
        define("'a':$,'hidden':$");
        create("v1", "a", "{'a':'1','hidden':'h'}");
        define("'a':$");
        String revision = get("v1", "").at("/metadata/resourceVersion").asText();

        define(fields);
        Supplier<Answer> watch =
                server.open("GET", things("v1") + "?watch=1&resourceVersion=" + revision, JSON, "");
        create("v1", "b", "{}");
        // The first event after the next change ends the watch.
        define(fields);
        create("v1", "c", "{}");

        assertThat(watch.get().body()).hasLineCount(1).contains(resumes ? "ADDED" : "410");
    }

    @Test
    void anUnchangedDefinitionServesTheCachedObjectsThemselves() {
        define(BLUE);
        create("v1", "a", "{}");
        ApiObject first = resource().list("", ListOptions.ALL).items().getFirst();
        labelDefinition();

        assertThat(resource().list("", ListOptions.ALL).items().getFirst()).isSameAs(first);
        try (ObjectWatch stored = resource().watchStored("", ListOptions.ALL);
                ObjectWatch served = resource().watch("", ListOptions.ALL)) {
            assertThat(served.whenReady(() -> {})).as("needs no thread").isTrue();
            assertThat(served.poll())
                    .isEqualTo(stored.poll())
                    .isEqualTo(new WatchSignal.Changed(WatchSignal.ChangeType.ADDED, first));
        }
    }

    @Test
    void bothVersionsPruneAndOnlyTheStoredOneGivesDefaults() {
        define("'a':$,'late':$," + BLUE, "'a':$,'two':$,'late':{'type':'string','default':'l'}");
        create("v1", "a", "{'a':'1'}");

        assertThat(get("v2", "/a").path("spec")).isEqualTo(json("{'a':'1'}"));
        assertThat(
                        send(
                                        "PATCH",
                                        things("v2") + "/a?fieldValidation=Strict",
                                        MERGE,
                                        "{'spec':{'a':'2'}}")
                                .path("spec"))
                .isEqualTo(json("{'a':'2','late':'l'}"));
        assertThat(create("v2", "b", "{'two':'2'}").path("spec")).isEqualTo(json("{'late':'l'}"));
    }

    @Test
    void anAppliedNullLeavesTheKeysOfOtherManagers() {
        define("'values':{'type':'object','x-kubernetes-preserve-unknown-fields':true}");
        apply("first", "{'values':{'db':{'host':'h'}}}");

        assertThat(apply("second", "{'values':{'db':null}}").at("/spec/values"))
                .isEqualTo(json("{'db':{'host':'h'}}"));
    }

    @Test
    void anAppliedNullIsAValueOfAnAtomicField() {
        String target = "/api/v1/namespaces/default/podtemplates/a?fieldManager=";
        String body =
                "{'apiVersion':'v1','kind':'PodTemplate','metadata':{'name':'a'},'template':"
                        + "{'spec':{'containers':[{'name':'a','image':'i'}],"
                        + "'nodeSelector':%s}}}";
        send("PATCH", target + "first", APPLY, body.formatted("{'a':'b'}"));

        assertThat(
                        send("PATCH", target + "second", APPLY, body.formatted("null"))
                                .path("message")
                                .asText())
                .endsWith("conflict with \"first\": .template.spec.nodeSelector");
        assertThat(
                        send("PATCH", target + "second&force=true", APPLY, body.formatted("null"))
                                .at("/template/spec")
                                .toString())
                .contains("containers")
                .doesNotContain("nodeSelector");
    }

    @Test
    void theOwnerOfAKeyOwnsAMapThatBecomesAtomic() {
        define("'m':{'type':'object','additionalProperties':$}");
        apply("first", "{'m':{'a':'1'}}");
        define("'m':{'type':'object','additionalProperties':$,'x-kubernetes-map-type':'atomic'}");

        assertThat(apply("second", "{'m':{'b':'2'}}").path("message").asText())
                .endsWith("conflict with \"first\": .spec.m");
    }

    @Test
    void defaultsObeyTheirSchemaAndReplaceNullItems() {
        assertThat(
                        write(
                                        "a",
                                        "'a':{'type':'string','default':'x',"
                                                + "'x-kubernetes-validations':"
                                                + "[{'rule':'self.size() > 1'}]}")
                                .path("message")
                                .asText())
                .endsWith("default: Invalid value: \"x\": failed rule: self.size() > 1");
        assertThat(
                        write("a", "'a':{'type':'object','default':{'c':'1'},'properties':{'b':$}}")
                                .path("message")
                                .asText())
                .endsWith("must not have unknown fields");

        define("'l':{'type':'array','items':{'type':'string','default':'d'}}");
        assertThat(create("v1", "a", "{'l':[null]}").at("/spec/l")).isEqualTo(json("['d']"));
    }

    /// @param versions the properties of `spec` in v1, v2 and so on
    private void define(String... versions) {
        String mark = "mark" + NUMBERS.incrementAndGet();
        assertThat(write(mark, versions).path("message").asText()).isEmpty();
        server.await(() -> server.open("GET", things("v1"), TABLE, "").get().body().contains(mark));
    }

    private JsonNode write(String mark, String... versions) {
        var body =
                (ObjectNode)
                        json(
                                """
                                {'apiVersion':'apiextensions.k8s.io/v1',
                                 'kind':'CustomResourceDefinition',
                                 'metadata':{'name':'things.%1$s'},'spec':{'group':'%1$s',
                                 'scope':'Namespaced','names':{'plural':'things',
                                 'kind':'Thing'}}}
                                """
                                        .formatted(group));
        for (int i = 1; i <= versions.length; i++) {
            var version =
                    (ObjectNode)
                            json(
                                    """
                                    {'name':'v%d','served':true,'storage':%s,
                                     'additionalPrinterColumns':[
                                       {'name':'%s','type':'string','jsonPath':'.a'}],
                                     'schema':{'openAPIV3Schema':{'type':'object','properties':{
                                       'spec':{'type':'object','properties':{%s}}}}}}
                                    """
                                            .formatted(
                                                    i,
                                                    storage.equals("v" + i),
                                                    mark,
                                                    versions[i - 1])
                                            .replace("$", "{'type':'string'}"));
            Stream.of("colour", "color")
                    .filter(versions[i - 1]::contains)
                    .forEach(field ->
                            version.putArray("selectableFields")
                                    .addObject()
                                    .put("jsonPath", ".spec." + field));
            body.withArray("/spec/versions").add(version);
        }
        if (webhook) {
            body.withObject("/spec/conversion")
                    .put("strategy", "Webhook")
                    .putObject("webhook")
                    .setAll(
                            Map.of(
                                    "clientConfig",
                                    server.webhook(),
                                    "conversionReviewVersions",
                                    json("['v1']")));
        }
        return send("PATCH", definition + "?fieldManager=test", APPLY, body.toString());
    }

    /// Leads to a new catalog with the same `spec`.
    private void labelDefinition() {
        Resource before = resource();
        send("PATCH", definition, MERGE, "{'metadata':{'labels':{'a':'b'}}}");
        server.await(() -> !resource().equals(before));
    }

    private Resource resource() {
        return server.resource(new GroupVersionResource(group, "v1", "things"));
    }

    private JsonNode create(String version, String name, String spec) {
        return send("POST", things(version), JSON, thing(version, name, spec));
    }

    private JsonNode apply(String manager, String spec) {
        return send(
                "PATCH",
                things("v1") + "/a?fieldManager=" + manager,
                APPLY,
                thing("v1", "a", spec));
    }

    private List<String> names(String version, String query) {
        return get(version, query).required("items").findValuesAsText("name");
    }

    private JsonNode get(String version, String rest) {
        return send("GET", things(version) + rest, JSON, "");
    }

    private String thing(String version, String name, String spec) {
        return "{'apiVersion':'%s/%s','kind':'Thing','metadata':{'name':'%s'},'spec':%s}"
                .formatted(group, version, name, spec);
    }

    private String things(String version) {
        return "/apis/" + group + "/" + version + "/namespaces/default/things";
    }

    private static JsonNode send(String method, String target, String type, String body) {
        return StoryServer.parse(
                server.open(method, target, type, body.replace('\'', '"')).get().body());
    }
}

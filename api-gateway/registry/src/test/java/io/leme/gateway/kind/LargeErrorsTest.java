package io.leme.gateway.kind;

import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiStatus;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Objects with very many mistakes, or with very long ones.
class LargeErrorsTest extends EngineFixture {
    private static final int MANY = 5000;
    private final Resource templates = resource("", "podtemplates");

    @Test
    void errorsAreShortWhateverTheInput() {
        String owner = "{'apiVersion':'v1','kind':'K','name':'n','uid':'#','controller':true}";
        for (String metadata :
                List.of(
                        "'name':'a','labels':{" + repeated("'!#':''", MANY) + "}",
                        "'name':'a','ownerReferences':[" + repeated(owner, MANY) + "]",
                        "'name':'a','finalizers':[" + repeated("'f#'", MANY) + "]",
                        "'name':'" + "N".repeat(500_000) + "'")) {
            ApiStatus status =
                    refusalOf(() -> create(configMaps, "{'metadata':{" + metadata + "}}"));

            assertThat(status.code()).isEqualTo(422);
            assertThat(status.details().causes()).isNotEmpty();
            assertThat(status.toJson().toString().length()).isLessThan(8192);
        }
    }

    @Test
    void fortyCausesStayWhole() {
        String map = "{'metadata':{'name':'a','labels':{" + repeated("'!#':''", 40) + "}}}";

        ApiStatus status = refusalOf(() -> create(configMaps, map));

        assertThat(status.details().causes())
                .hasSize(40)
                .allMatch(each -> status.message().contains(each.message()));
        assertThat(status.message()).doesNotContain("...");
    }

    @Test
    void conflictsAreCountedButNotAllListed() {
        String map =
                "{'kind':'ConfigMap','apiVersion':'v1','metadata':{'name':'a'},'data':{"
                        + repeated("'k#':'old'", MANY)
                        + "}}";
        NamespacedName name = create(configMaps, map).name();

        ApiStatus status =
                refusalOf(() ->
                        configMaps.apply(
                                RequestContext.GATEWAY,
                                name,
                                "",
                                tree(map.replace("old", "new")),
                                DRY_RUN));

        assertThat(status.message()).startsWith("Apply failed with 5000 conflicts");
        assertThat(status.toJson().toString().length()).isLessThan(8192);
    }

    @Test
    void storedMistakesHideNoNewOne() {
        for (int count : List.of(100, 999, 1000, 1001, MANY)) {
            String containers = repeated("{'name':'c#'}", count);
            ApiObject stored = store("t" + count, containers);

            String next = template("t" + count, containers + ",{'name':'new'}");

            assertThat(refusalOf(() -> update(templates, stored, next)).code()).isEqualTo(422);
        }
    }

    @Test
    void longMistakesAreComparedInFull() {
        String half = "x".repeat(20_000);
        String container = "{'image':'i','name':'" + half + "A" + half + "'}";
        ApiObject stored = store("t", container);

        update(templates, stored, template("t", container.replace("'i'", "'other'")));
        String next = template("t", container.replace('A', 'B'));

        assertThat(refusalOf(() -> update(templates, stored, next)).code()).isEqualTo(422);
    }

    @Test
    void aValidationStopsAtTheLimit() {
        String pod = template("t", repeated("{}", MANY));

        assertThat(refusalOf(() -> create(templates, pod)).message())
                .endsWith("and at least 996 more]");
    }

    @Test
    void aLongKeyInManagedFieldsCanBeReadAgain() {
        String variable = "e".repeat(60_000);
        create(
                templates,
                template("t", "{'name':'c','image':'i','env':[{'name':'" + variable + "'}]}"));

        assertThat(
                        templates
                                .get(name("default", "t"), "")
                                .tree()
                                .at("/metadata/managedFields")
                                .toString())
                .contains(variable);
    }

    private ApiObject store(String name, String containers) {
        keys.put(
                "/registry/podtemplates/default/" + name,
                SingleQuotedJson.bytes(template(name, containers)),
                0);
        return templates.get(name("default", name), "");
    }

    private static String template(String name, String containers) {
        return "{'kind':'PodTemplate','apiVersion':'v1','metadata':{'namespace':'default',"
                + "'uid':'u','name':'%s'},'template':{'spec':{'containers':[%s]}}}"
                        .formatted(name, containers);
    }

    private static String repeated(String entry, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> entry.replace("#", "" + i))
                .collect(Collectors.joining(","));
    }
}

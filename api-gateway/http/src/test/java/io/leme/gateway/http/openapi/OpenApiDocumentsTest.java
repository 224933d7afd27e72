package io.leme.gateway.http.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.GetRequests;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.StructuralSchema;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenApiDocumentsTest extends EngineFixture {
    private static final String BOAT =
            """
            {'type': 'object', 'required': ['size', 'flag'], 'properties': {
              'size': {'x-kubernetes-int-or-string': true},
              'flag': {'type': 'string', 'nullable': true},
              'cargo': {'type': 'array', 'items': {'type': 'object',
                'x-kubernetes-embedded-resource': true,
                'x-kubernetes-preserve-unknown-fields': true}}}}
            """;

    private final Map<String, ObjectNode> published = new HashMap<>();

    @BeforeAll
    void readAllDocuments() throws IOException {
        ResourceDefinition boats =
                new ResourceDefinitionBuilder(
                                new GroupVersion("sea-port.example", "v1"), "boats", "Boat")
                        .build();
        ObjectSchema metadata =
                schemas.find(new GroupVersionKind("meta.k8s.io", "v1", "ObjectMeta")).orElseThrow();
        var kinds = new KindSchemas(schemas);
        kinds.putCustom(
                Map.of(
                        boats.kind(),
                        StructuralSchema.of("example.sea-port.v1.Boat", tree(BOAT), metadata)));
        List<Resource> resources = new ArrayList<>(catalog.all());
        resources.add(() -> boats);
        var all = new ResourceCatalog(resources);
        var documents = new OpenApiDocuments(kinds, "v1");

        published.put("v2", GetRequests.json(new OpenApiV2Handler(all, documents), "/openapi/v2"));
        var handler = new OpenApiV3Handler(all, documents, null);
        for (var each : GetRequests.json(handler, "/openapi/v3").path("paths").properties()) {
            String name = "v3/" + each.getKey();
            published.put(name, GetRequests.json(handler, "/openapi/" + name));
        }
    }

    @ParameterizedTest
    @CsvFileSource(resources = "published.txt", delimiter = '|', quoteCharacter = '`')
    void documentsSayWhatThoseOfKubernetesSay(
            String document, String name, String pointer, String expected) {
        String value =
                Stream.of("/paths", "/definitions", "/components/schemas")
                        .flatMap(part -> published.get(document).at(part).propertyStream())
                        .filter(each -> each.getKey().endsWith(name))
                        .findFirst()
                        .orElseThrow()
                        .getValue()
                        .at(pointer)
                        .toString();

        if (expected != null && expected.endsWith("...")) {
            assertThat(value).startsWith(expected.replace("...", ""));
        } else {
            assertThat(value).isEqualTo(Objects.requireNonNullElse(expected, ""));
        }
    }

    @Test
    void referencesResolveAndIdsAreUnique() {
        for (ObjectNode document : published.values()) {
            assertThat(document.findValuesAsText("$ref"))
                    .filteredOn(each -> !each.isEmpty())
                    .allMatch(each -> document.at(each.substring(1)).isObject());
            assertThat(document.findValuesAsText("operationId"))
                    .isNotEmpty()
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void descriptionsHaveNoMarkersAndNoHtml() {
        assertThat(published.get("v2").path("definitions").findValuesAsText("description"))
                .hasSizeGreaterThan(2500)
                .noneMatch(each -> Stream.of("+optional", "&lt;", "&#").anyMatch(each::contains));
    }
}

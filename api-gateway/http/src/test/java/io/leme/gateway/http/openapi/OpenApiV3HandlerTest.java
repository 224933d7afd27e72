package io.leme.gateway.http.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.GetRequests;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.ObjectForm;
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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OpenApiV3HandlerTest extends EngineFixture {
    private static final GroupVersion SEA = new GroupVersion("sea.example", "v1");

    private final KindSchemas kinds = new KindSchemas(schemas);
    private final OpenApiDocuments documents = new OpenApiDocuments(kinds, "v1");
    private final List<String> described = new ArrayList<>();

    @Test
    void theIndexDescribesOnlyAChangedKindAndAgreesWithAnotherGateway() throws IOException {
        Resource boats = define("Boat", "old");
        var before =
                new OpenApiV3Handler(
                        new ResourceCatalog(List.of(boats, define("Ship", "old"))),
                        documents,
                        null);
        var changed = new ResourceCatalog(List.of(boats, define("Ship", "new")));
        described.clear();

        var after = new OpenApiV3Handler(changed, documents, before);

        assertThat(described).containsOnly("Ship");
        assertThat(index(after))
                .isNotEqualTo(index(before))
                .isEqualTo(index(new OpenApiV3Handler(changed, documents, null)));
        assertThat(GetRequests.json(after, "/openapi/v3/apis/" + SEA).toString())
                .contains("old Boat", "new Ship");
    }

    private static String index(OpenApiV3Handler handler) throws IOException {
        return GetRequests.json(handler, "/openapi/v3").toString();
    }

    private Resource define(String kind, String age) {
        ResourceDefinition definition =
                new ResourceDefinitionBuilder(SEA, kind.toLowerCase(Locale.ROOT) + "s", kind)
                        .build();
        ObjectSchema metadata =
                schemas.find(new GroupVersionKind("meta.k8s.io", "v1", "ObjectMeta")).orElseThrow();
        ObjectNode schema = tree("{'type':'object'}").put("description", age + " " + kind);
        kinds.putCustom(
                Map.of(definition.kind(), StructuralSchema.of("sea." + kind, schema, metadata)));
        return new Resource() {
            @Override
            public ResourceDefinition definition() {
                return definition;
            }

            @Override
            public Optional<ObjectForm> form() {
                described.add(kind);
                return Optional.empty();
            }
        };
    }
}

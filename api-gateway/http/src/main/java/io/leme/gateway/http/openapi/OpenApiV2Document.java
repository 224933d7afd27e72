package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.aggregation.RemoteResource;
import io.leme.gateway.registry.ResourceCatalog;
import java.util.LinkedHashSet;
import java.util.Set;

/// The OpenAPI 2 document, which has all groups: those of the gateway and those of aggregated API
/// servers.
final class OpenApiV2Document {
    private OpenApiV2Document() {}

    static ObjectNode of(ResourceCatalog catalog, OpenApiDocuments documents) {
        ObjectNode document = documents.head("swagger", "2.0");
        document.set("securityDefinitions", OpenApiDocuments.securitySchemes());
        ObjectNode paths = document.putObject("paths");
        ObjectNode definitions = document.putObject("definitions");
        for (OpenApiDocuments.Part part : documents.local(catalog)) {
            ObjectNode content = part.content().get();
            content.path("paths")
                    .forEachEntry((name, path) -> paths.set(name, OpenApiV2Converter.path(path)));
            content.at("/components/schemas")
                    .forEachEntry((name, schema) -> merge(definitions, name, schema));
        }
        // An aggregated server can't replace the gateway's definitions, such as that of metadata.
        for (RemoteResource remote : OpenApiDocuments.remote(catalog).values()) {
            remote.openApi().path("paths").forEachEntry(paths::putIfAbsent);
            remote.openApi().path("definitions").forEachEntry(definitions::putIfAbsent);
        }
        return document;
    }

    /// A schema that occurs in several groups gets the kinds that it has in any of them.
    private static void merge(ObjectNode definitions, String name, JsonNode schema) {
        if (!definitions.has(name)) {
            definitions.set(name, OpenApiV2Converter.schema(schema));
        } else if (schema.has(SchemaComponents.KINDS)) {
            ObjectNode known = definitions.withObjectProperty(name);
            Set<JsonNode> kinds = new LinkedHashSet<>();
            known.path(SchemaComponents.KINDS).forEach(kinds::add);
            schema.path(SchemaComponents.KINDS).forEach(kinds::add);
            known.putArray(SchemaComponents.KINDS).addAll(kinds);
        }
    }
}

package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.aggregation.RemoteResource;
import io.leme.gateway.http.ETagDocument;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.NotFoundPage;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.MediaRange;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.apiclient.CompactTree;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Serves `/openapi/v2` for older clients: the groups of the gateway and of aggregated API servers
/// in one OpenAPI 2 document, as JSON or as protobuf, the only format that Go clients ask for.
///
/// Threads: any. Each encoding is built on the first request for it.
public final class OpenApiV2Handler implements Handler {
    private static final String ROOT = "/openapi/v2";
    private static final String JSON = "application/json";

    /// The media type that clients send, and its syntactically valid form.
    private static final String PROTOBUF =
            "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";

    private static final String PROPER_PROTOBUF =
            "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";

    private static final List<String> OFFERED = List.of(JSON, PROTOBUF, PROPER_PROTOBUF);

    private final ResourceCatalog catalog;
    private final OpenApiDocuments documents;
    private final Map<String, ETagDocument> byMediaType = new ConcurrentHashMap<>();

    public OpenApiV2Handler(ResourceCatalog catalog, OpenApiDocuments documents) {
        this.catalog = catalog;
        this.documents = documents;
    }

    @Override
    public Reply handle(Exchange exchange) {
        if (!exchange.request().path().equals(ROOT)) {
            return NotFoundPage.reply();
        }
        String form = negotiate(exchange.request().header("accept"));
        return byMediaType
                .computeIfAbsent(form.equals(JSON) ? JSON : PROPER_PROTOBUF, this::build)
                .reply(exchange);
    }

    private static String negotiate(String accept) {
        for (MediaRange range : MediaRange.parse(accept)) {
            for (String each : OFFERED) {
                if (range.accepts(each)) {
                    return each;
                }
            }
        }

        throw ApiErrors.notAcceptable(OFFERED);
    }

    private ETagDocument build(String mediaType) {
        ObjectNode document = document();
        return new ETagDocument(
                mediaType,
                mediaType.equals(JSON)
                        ? JsonText.compact(document)
                        : OpenApiV2ProtobufWriter.load().write(document));
    }

    private ObjectNode document() {
        ObjectNode document = documents.head("swagger", "2.0");
        document.set("securityDefinitions", OpenApiDocuments.securitySchemes());
        ObjectNode paths = document.putObject("paths");
        ObjectNode definitions = document.putObject("definitions");
        var interner = new CompactTree.Interner();
        for (OpenApiDocuments.Part part : documents.local(catalog)) {
            ObjectNode content = part.content();
            content.path("paths")
                    .forEachEntry((name, path) ->
                            paths.set(name, interner.copy(OpenApiV2Converter.path(path))));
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
            definitions.set(name, SchemaComponents.compacted(OpenApiV2Converter.schema(schema)));
        } else if (schema.has(SchemaComponents.KINDS)) {
            ObjectNode known = definitions.withObjectProperty(name);
            Set<JsonNode> kinds = new LinkedHashSet<>();
            known.path(SchemaComponents.KINDS).forEach(kinds::add);
            schema.path(SchemaComponents.KINDS).forEach(kinds::add);
            known.putArray(SchemaComponents.KINDS).addAll(kinds);
        }
    }
}

package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.ETagDocument;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.NotFoundPage;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.MediaRange;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Serves `/openapi/v2`: all groups in one OpenAPI 2 document, as JSON or as protobuf, the only
/// format that Go clients ask for. Only older clients use this document.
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
        ObjectNode document = OpenApiV2Document.of(catalog, documents);
        return new ETagDocument(
                mediaType,
                mediaType.equals(JSON)
                        ? JsonText.compact(document)
                        : OpenApiV2ProtobufWriter.load().write(document));
    }
}

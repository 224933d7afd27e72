package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.ETagDocument;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.NotFoundPage;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.MediaRange;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Serves `/openapi/v3`: the index, and below it the document of each group version.
public final class OpenApiV3Handler implements Handler {
    private static final String ROOT = "/openapi/v3";
    private static final String JSON = "application/json";
    private static final String URL = "serverRelativeURL";

    private final ETagDocument index;

    /// Documents by path, with the resources that they describe.
    private final Map<String, Made> made = new HashMap<>();

    private record Made(List<Resource> resources, ETagDocument document) {}

    /// @param previous the handler of the previous catalog; its documents are reused where the
    ///   resources are the same
    public OpenApiV3Handler(
            ResourceCatalog catalog,
            OpenApiDocuments documents,
            @Nullable OpenApiV3Handler previous) {
        ObjectNode paths = JsonNodeFactory.instance.objectNode();
        for (OpenApiDocuments.Part part : documents.local(catalog)) {
            String path = ROOT + part.path();
            Made known = previous == null ? null : previous.made.get(path);
            if (known == null || !known.resources().equals(part.resources())) {
                byte[] content = JsonText.compact(part.content().get());
                known = new Made(part.resources(), new ETagDocument(JSON, content));
            }
            made.put(path, known);
            paths.putObject(part.path().substring(1))
                    .put(URL, path + "?hash=" + known.document().tag());
        }
        // These requests are forwarded, and only the aggregated server knows the hash.
        for (String path : OpenApiDocuments.remote(catalog).keySet()) {
            paths.putObject(path.substring(1)).put(URL, ROOT + path);
        }
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.set("paths", paths);
        this.index = new ETagDocument(JSON, JsonText.compact(root));
    }

    @Override
    public Reply handle(Exchange exchange) {
        String path = exchange.request().path();
        Made known = made.get(path);
        if (known == null && !path.equals(ROOT)) {
            return NotFoundPage.reply();
        }
        ETagDocument document = known == null ? index : known.document();
        boolean acceptable =
                MediaRange.parse(exchange.request().header("accept")).stream()
                        .anyMatch(range -> range.accepts(JSON));
        if (!acceptable) {
            throw ApiErrors.notAcceptable(List.of(JSON));
        }

        String hash = exchange.request().query().text("hash");
        if (hash.isEmpty() || document == index) {
            return document.reply(exchange);
        }
        if (!hash.equals(document.tag())) {
            String there = path + "?hash=" + document.tag();
            var location = List.of(new HttpField("location", there));
            return new Reply.Full(Reply.MOVED_PERMANENTLY, location, new byte[0]);
        }
        return document.reply(exchange)
                .with("cache-control", "public, immutable, max-age=31536000");
    }
}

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
import java.lang.ref.SoftReference;
import java.net.URL;
import java.nio.charset.StandardCharsets;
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

    /// A document with the hash in its URL.
    ///
    /// The hash of a custom group is made of those of its kinds, so that the index describes only a
    /// kind that has changed. Its document is built on demand, and dropped when memory is short.
    private static final class Made {
        private final OpenApiDocuments.Part part;
        private final Map<Resource, String> kindHashes = new HashMap<>();
        private final String hash;
        private SoftReference<@Nullable ETagDocument> document = new SoftReference<>(null);

        Made(OpenApiDocuments.Part part, @Nullable Made previous) {
            this.part = part;
            if (part.builtIn()) {
                hash = document().tag();
                return;
            }
            var joined = new StringBuilder();
            for (Resource each : part.resources()) {
                String known = previous == null ? null : previous.kindHashes.get(each);
                String ofKind = known == null ? describe(List.of(each)).tag() : known;
                kindHashes.put(each, ofKind);
                joined.append(ofKind);
            }
            hash = ETagDocument.tagOf(joined.toString().getBytes(StandardCharsets.US_ASCII));
        }

        synchronized ETagDocument document() {
            ETagDocument known = document.get();
            if (known == null) {
                known = describe(part.resources());
                document = new SoftReference<>(known);
            }
            return known;
        }

        private ETagDocument describe(List<Resource> resources) {
            return new ETagDocument(JSON, JsonText.compact(part.describer().apply(resources)));
        }
    }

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
            if (known == null || !known.part.resources().equals(part.resources())) {
                known = new Made(part, known);
            }
            made.put(path, known);
            paths.putObject(part.path().substring(1)).put(URL, path + "?hash=" + known.hash);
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
        boolean acceptable =
                MediaRange.parse(exchange.request().header("accept")).stream()
                        .anyMatch(range -> range.accepts(JSON));
        if (!acceptable) {
            throw ApiErrors.notAcceptable(List.of(JSON));
        }

        String hash = exchange.request().query().text("hash");
        if (known == null) {
            return index.reply(exchange);
        }
        if (hash.isEmpty()) {
            return known.document().reply(exchange);
        }
        if (!hash.equals(known.hash)) {
            String there = path + "?hash=" + known.hash;
            var location = List.of(new HttpField("location", there));
            return new Reply.Full(Reply.MOVED_PERMANENTLY, location, new byte[0]);
        }
        return known.document()
                .reply(exchange)
                .with("cache-control", "public, immutable, max-age=31536000");
    }
}

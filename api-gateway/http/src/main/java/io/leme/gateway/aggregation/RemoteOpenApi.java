package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.outbound.OutboundRequest;
import io.leme.gateway.outbound.OutboundResponse;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of an aggregated server's OpenAPI 2 document that describes one group and version.
///
/// Threads: the one that checks the server.
final class RemoteOpenApi {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteOpenApi.class);
    private static final String REFERENCE = "$ref";
    private static final String DEFINITIONS = "#/definitions/";
    private static final int NOT_MODIFIED = 304;

    private final RemoteClient client;
    private ObjectNode known = JsonNodeFactory.instance.objectNode();
    private Optional<String> tag = Optional.empty();

    RemoteOpenApi(RemoteClient client) {
        this.client = client;
    }

    /// Asks for the document. A failure leaves what is known, because a server need not have one.
    ///
    /// @return `paths` and `definitions`; not to be changed
    ObjectNode refresh() throws InterruptedException {
        try {
            OutboundRequest request = client.request("/openapi/v2");
            if (tag.isPresent()) {
                request = request.with("if-none-match", tag.get());
            }
            OutboundResponse<byte[]> answer = client.send(request, RemoteClient.MAX_DOCUMENT_BYTES);
            if (answer.status() != NOT_MODIFIED) {
                known =
                        select(
                                JsonText.parseStored(RemoteClient.body(answer)),
                                client.api().path() + "/");
                tag = answer.field("etag");
            }
        } catch (IOException failure) {
            LOG.debug("No OpenAPI document of {}: {}", client.api().name(), failure.getMessage());
        }
        return known;
    }

    /// The paths with a prefix, and the definitions that they need.
    ///
    /// @throws IOException if a reference leads nowhere, because `kubectl` would then refuse the
    ///   merged document for all kinds
    static ObjectNode select(ObjectNode document, String prefix) throws IOException {
        ObjectNode part = JsonNodeFactory.instance.objectNode();
        ObjectNode paths = part.putObject("paths");
        for (Map.Entry<String, JsonNode> path : document.path("paths").properties()) {
            if (path.getKey().startsWith(prefix)) {
                paths.set(path.getKey(), path.getValue());
            }
        }
        inlineParameters(paths, document);
        ObjectNode definitions = part.putObject("definitions");
        Deque<JsonNode> references = new ArrayDeque<>(paths.findValues(REFERENCE));
        while (!references.isEmpty()) {
            JsonNode reference = references.remove();
            if (!reference.isTextual()) {
                // The schema of a field that is named like the keyword.
                references.addAll(reference.findValues(REFERENCE));
                continue;
            }
            String target = reference.textValue();
            if (!target.startsWith(DEFINITIONS)
                    || !(document.at(target.substring(1)) instanceof ObjectNode definition)) {
                throw new IOException("unresolved reference " + target);
            }
            String name =
                    target.substring(DEFINITIONS.length()).replace("~1", "/").replace("~0", "~");
            if (definitions.putIfAbsent(name, definition) == null) {
                references.addAll(definition.findValues(REFERENCE));
            }
        }
        return part;
    }

    /// Replaces references to shared parameters, which the merged document does not have.
    private static void inlineParameters(ObjectNode paths, ObjectNode document) throws IOException {
        long addedBytes = 0;
        for (ObjectNode each :
                paths.findParents(REFERENCE).stream().map(ObjectNode.class::cast).toList()) {
            String target = each.path(REFERENCE).asText("");
            if (target.startsWith("#/parameters/")
                    && document.at(target.substring(1)) instanceof ObjectNode shared) {
                addedBytes += JsonText.compact(shared).length;
                if (addedBytes > RemoteClient.MAX_DOCUMENT_BYTES) {
                    throw new IOException("the shared parameters make the document too large");
                }
                each.removeAll().setAll(shared);
            }
        }
    }
}

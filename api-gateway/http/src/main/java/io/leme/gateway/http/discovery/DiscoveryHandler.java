package io.leme.gateway.http.discovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.ETagDocument;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.NotFoundPage;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.MediaRange;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.Yaml;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.RouteErrors;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Serves `/api`, `/apis` and the paths below them, down to each group version.
///
/// All documents are built in the constructor. Kubernetes' clients ask for the aggregated document
/// and accept the unaggregated ones as a fallback; the content type of the response tells them
/// which one they got.
public final class DiscoveryHandler implements Handler {
    private static final String JSON = BodyFormat.JSON.mediaType();
    private static final String YAML = BodyFormat.YAML.mediaType();
    private static final String PROTOBUF = BodyFormat.PROTOBUF.mediaType();
    private static final String GROUP = "apidiscovery.k8s.io";
    private static final String KIND = "APIGroupDiscoveryList";
    private static final List<String> AGGREGATED_VERSIONS = List.of("v2", "v2beta1");

    private final Map<String, ETagDocument> documents = new HashMap<>();

    /// The unaggregated documents by path, for the rare requests for another format than JSON.
    private final Map<String, ObjectNode> trees = new HashMap<>();

    /// kube-apiserver serves `/api` and the versions of built-in groups only to GET.
    private final Set<String> onlyForGet = new HashSet<>(Set.of("/api"));

    private final ProtobufWriter protobuf;

    /// @param serverAddress address of this server for clients, `host:port`
    public DiscoveryHandler(
            ResourceCatalog catalog, String serverAddress, ProtobufWriter protobuf) {
        this.protobuf = protobuf;
        var plain = new UnaggregatedDiscovery(catalog);
        add("/api", plain.coreVersions(serverAddress));
        add("/apis", plain.groupList());
        plain.groupDocuments().forEach((name, document) -> add("/apis/" + name, document));
        for (GroupVersion each : catalog.groupVersions()) {
            String root = each.group().isEmpty() ? "/api/" : "/apis/";
            add(root + each, plain.resources(each));
            if (protobuf.supports(catalog.of(each).getFirst().definition().kind())) {
                onlyForGet.add(root + each);
            }
        }

        var aggregated = new AggregatedDiscovery(catalog);
        for (String version : AGGREGATED_VERSIONS) {
            addAggregated("/api", version, aggregated.core(version));
            addAggregated("/apis", version, aggregated.groups(version));
        }
    }

    @Override
    public Reply handle(Exchange exchange) {
        String path = withoutTrailingSlash(exchange.request().path());
        ObjectNode tree = trees.get(path);
        if (tree == null) {
            // A version that a known group does not have.
            String parent = path.substring(0, path.lastIndexOf('/'));
            if (!parent.equals("/apis") && trees.containsKey(parent)) {
                throw RouteErrors.notFound();
            }
            return NotFoundPage.reply();
        }

        if (onlyForGet.contains(path) && !exchange.request().method().equals("GET")) {
            throw RouteErrors.methodNotAllowed();
        }
        for (MediaRange range : MediaRange.parse(exchange.request().header("accept"))) {
            ETagDocument document = documents.get(path + dialect(range));
            if (document != null && range.accepts(JSON)) {
                return document.reply(exchange);
            }
            if (dialect(range).isEmpty() && range.accepts(YAML)) {
                return new ETagDocument(YAML, Yaml.text(tree)).reply(exchange);
            }
            if (dialect(range).isEmpty() && range.accepts(PROTOBUF)) {
                byte[] message = protobuf.write(tree.deepCopy().put("apiVersion", "v1"));
                return new ETagDocument(PROTOBUF, message).reply(exchange);
            }
        }
        throw ApiErrors.notAcceptable(List.of(JSON, YAML, PROTOBUF));
    }

    /// The suffix of the document's key for the format that a media range asks for.
    private static String dialect(MediaRange range) {
        String as = range.parameter("as");
        if (as.isEmpty()) {
            return "";
        }
        boolean known = as.equals(KIND) && range.parameter("g").equals(GROUP);
        return known ? "#" + range.parameter("v") : "#unknown";
    }

    private void add(String path, ObjectNode document) {
        trees.put(path, document);
        documents.put(path, new ETagDocument(JSON, JsonText.line(JsonText.compact(document))));
    }

    private void addAggregated(String path, String version, ObjectNode document) {
        String type = "%s;g=%s;v=%s;as=%s".formatted(JSON, GROUP, version, KIND);
        documents.put(
                path + "#" + version,
                new ETagDocument(type, JsonText.line(JsonText.compact(document))));
    }

    private static String withoutTrailingSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }
}

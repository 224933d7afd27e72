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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Serves `/api`, `/apis` and the paths below them, down to each group version.
///
/// Each document is built on the first request for it. Kubernetes' clients ask for the aggregated
/// document and accept the unaggregated ones as a fallback; the content type of the response tells
/// them which one they got.
public final class DiscoveryHandler implements Handler {
    private static final String JSON = BodyFormat.JSON.mediaType();
    private static final String YAML = BodyFormat.YAML.mediaType();
    private static final String PROTOBUF = BodyFormat.PROTOBUF.mediaType();
    private static final String GROUP = "apidiscovery.k8s.io";
    private static final String KIND = "APIGroupDiscoveryList";
    private static final List<String> AGGREGATED_VERSIONS = List.of("v2", "v2beta1");

    private static final Pattern GROUP_PATH =
            Pattern.compile("/(?:api|apis/(?<group>[^/]+))(?:/(?<version>[^/]+))?");

    private final Map<String, ETagDocument> documents = new ConcurrentHashMap<>();

    /// This has the unaggregated documents by path.
    private final Map<String, Unaggregated> trees = new ConcurrentHashMap<>();

    private final ResourceCatalog catalog;
    private final String serverAddress;
    private final ProtobufWriter protobuf;

    /// @param onlyForGet true for `/api` and the versions of built-in groups, as in kube-apiserver
    private record Unaggregated(ObjectNode tree, boolean onlyForGet) {}

    /// @param serverAddress address of this server for clients, `host:port`
    public DiscoveryHandler(
            ResourceCatalog catalog, String serverAddress, ProtobufWriter protobuf) {
        this.protobuf = protobuf;
        this.catalog = catalog;
        this.serverAddress = serverAddress;
    }

    @Override
    public Reply handle(Exchange exchange) {
        String path = withoutTrailingSlash(exchange.request().path());
        Unaggregated found = find(path);
        if (found == null) {
            // A version that a known group does not have.
            String parent = path.substring(0, path.lastIndexOf('/'));
            if (!parent.equals("/apis") && find(parent) != null) {
                throw RouteErrors.notFound();
            }
            return NotFoundPage.reply();
        }

        ObjectNode tree = found.tree();
        if (found.onlyForGet() && !exchange.request().method().equals("GET")) {
            throw RouteErrors.methodNotAllowed();
        }
        for (MediaRange range : MediaRange.parse(exchange.request().header("accept"))) {
            if (dialect(range).isEmpty() && range.accepts(JSON)) {
                return documents.computeIfAbsent(path, _ -> json(JSON, tree)).reply(exchange);
            }
            String version = range.parameter("v");
            if (dialect(range).equals("#" + version)
                    && AGGREGATED_VERSIONS.contains(version)
                    && (path.equals("/api") || path.equals("/apis"))
                    && range.accepts(JSON)) {
                return documents
                        .computeIfAbsent(path + dialect(range), _ -> aggregated(path, version))
                        .reply(exchange);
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

    private @Nullable Unaggregated find(String path) {
        if (!trees.containsKey(path)) {
            build(path).ifPresent(built -> trees.put(path, built));
        }
        return trees.get(path);
    }

    private Optional<Unaggregated> build(String path) {
        var plain = new UnaggregatedDiscovery(catalog);
        if (path.equals("/api")) {
            return Optional.of(new Unaggregated(plain.coreVersions(serverAddress), true));
        }
        if (path.equals("/apis")) {
            return Optional.of(new Unaggregated(plain.groupList(), false));
        }
        Matcher parts = GROUP_PATH.matcher(path);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String group = Objects.requireNonNullElse(parts.group("group"), "");
        String version = parts.group("version");
        if (version == null) {
            return plain.group(group).map(tree -> new Unaggregated(tree, false));
        }
        var served = new GroupVersion(group, version);
        return catalog.of(served).stream()
                .findFirst()
                .map(first ->
                        new Unaggregated(
                                plain.resources(served),
                                protobuf.supports(first.definition().kind())));
    }

    private ETagDocument aggregated(String path, String version) {
        var all = new AggregatedDiscovery(catalog);
        return json(
                "%s;g=%s;v=%s;as=%s".formatted(JSON, GROUP, version, KIND),
                path.equals("/api") ? all.core(version) : all.groups(version));
    }

    private static ETagDocument json(String type, ObjectNode document) {
        return new ETagDocument(type, JsonText.line(JsonText.compact(document)));
    }

    private static String withoutTrailingSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }
}

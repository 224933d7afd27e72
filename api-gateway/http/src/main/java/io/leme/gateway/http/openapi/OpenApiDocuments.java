package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.aggregation.RemoteResource;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.apiclient.CompactTree;
import io.leme.machinery.codec.schema.JsonFieldTags;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.GroupVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Builds OpenAPI 3 documents. The descriptions are read for the first one, so that they don't
/// delay the start.
///
/// Threads: any.
public final class OpenApiDocuments {
    private final KindSchemas schemas;
    private final String version;
    private @Nullable Tables tables;

    private record Tables(JsonFieldTags tags, SchemaDescriptions descriptions) {}

    /// A document that can be built.
    ///
    /// @param path that it describes, such as `/apis/apps/v1`
    /// @param resources that it describes; the content changes only with them
    /// @param describer builds the document for some of the resources
    record Part(
            String path,
            List<Resource> resources,
            boolean builtIn,
            Function<List<Resource>, ObjectNode> describer) {
        ObjectNode content() {
            return describer.apply(resources);
        }
    }

    /// @param version of the API, for the titles of the documents
    public OpenApiDocuments(KindSchemas schemas, String version) {
        this.schemas = schemas;
        this.version = version;
    }

    /// The documents of all that the gateway serves itself.
    List<Part> local(ResourceCatalog catalog) {
        List<Part> parts = new ArrayList<>();
        List<NonResourcePath> others = new ArrayList<>(NonResourcePath.fixed());
        Set<String> groups = new HashSet<>();
        List<GroupVersion> builtInVersions = builtInVersions(catalog);
        for (GroupVersion each : catalog.groupVersions()) {
            List<Resource> resources = catalog.of(each);
            if (resources.getFirst() instanceof RemoteResource) {
                continue;
            }
            boolean builtIn = isBuiltIn(resources);
            List<NonResourcePath> discovery =
                    builtIn ? List.of(NonResourcePath.ofVersion(each)) : List.of();
            parts.add(
                    new Part(
                            ResourcePaths.root(each),
                            resources,
                            builtIn,
                            some ->
                                    document(
                                            discovery,
                                            some,
                                            builtIn ? List.of() : builtInVersions)));
            if (builtIn && !each.group().isEmpty() && groups.add(each.group())) {
                others.add(NonResourcePath.ofGroup(each.group()));
            }
        }
        for (NonResourcePath each : others) {
            parts.add(
                    new Part(
                            each.path(),
                            List.of(),
                            true,
                            _ -> document(List.of(each), List.of(), List.of())));
        }
        return parts;
    }

    private boolean isBuiltIn(List<Resource> resources) {
        return !resources.isEmpty()
                && schemas.builtIn().find(resources.getFirst().definition().kind()).isPresent();
    }

    private List<GroupVersion> builtInVersions(ResourceCatalog catalog) {
        return catalog.fixed().stream()
                .map(each -> each.definition().resource().groupVersion())
                .distinct()
                .filter(each -> isBuiltIn(catalog.of(each)))
                .toList();
    }

    /// One resource of each group and version that an aggregated API server serves, by their path.
    static Map<String, RemoteResource> remote(ResourceCatalog catalog) {
        Map<String, RemoteResource> found = new LinkedHashMap<>();
        for (Resource each : catalog.fixed()) {
            if (each instanceof RemoteResource remote) {
                found.put(ResourcePaths.root(each.definition().resource().groupVersion()), remote);
            }
        }
        return found;
    }

    /// A document without paths.
    ///
    /// @param format `openapi` or `swagger`
    ObjectNode head(String format, String formatVersion) {
        ObjectNode document = JsonNodeFactory.instance.objectNode().put(format, formatVersion);
        document.putObject("info").put("title", "Kubernetes").put("version", version);
        document.putArray("security").addObject().putArray("BearerToken");
        return document;
    }

    /// Generated clients send a token only if the document has a scheme for it.
    static ObjectNode securitySchemes() {
        ObjectNode schemes = JsonNodeFactory.instance.objectNode();
        schemes.putObject("BearerToken")
                .put("type", "apiKey")
                .put("name", "authorization")
                .put("in", "header");
        return schemes;
    }

    /// @param optionVersions further versions that `DeleteOptions` may name
    private ObjectNode document(
            List<NonResourcePath> others,
            List<Resource> resources,
            List<GroupVersion> optionVersions) {
        ObjectNode document = head("openapi", "3.0.0");
        ObjectNode paths = document.putObject("paths");
        SchemaComponents components = newComponents();
        others.forEach(each -> each.addTo(paths, components));
        // A group may have hundreds of kinds, whose operations are much alike.
        var interner = new CompactTree.Interner();
        for (Resource resource : resources) {
            schemas.find(resource.definition().kind())
                    .or(() -> PublishedSchema.find(resource.definition().kind()))
                    .map(schema -> new ResourcePaths(resource, schema, components).toJson())
                    .ifPresent(added -> interner.copy(added).forEachEntry(paths::set));
        }
        optionVersions.forEach(each -> components.addSharedKind("DeleteOptions", each));
        ObjectNode shared = document.putObject("components");
        shared.set("schemas", components.toJson());
        shared.set("securitySchemes", securitySchemes());
        return document;
    }

    private synchronized SchemaComponents newComponents() {
        if (tables == null) {
            tables = new Tables(JsonFieldTags.loadForOpenApi(), new SchemaDescriptions());
        }
        return new SchemaComponents(schemas.builtIn(), tables.tags(), tables.descriptions());
    }
}

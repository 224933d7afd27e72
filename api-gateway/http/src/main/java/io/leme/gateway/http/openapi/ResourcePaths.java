package io.leme.gateway.http.openapi;

import static io.leme.gateway.http.openapi.ResourceAction.DELETE;
import static io.leme.gateway.http.openapi.ResourceAction.DELETECOLLECTION;
import static io.leme.gateway.http.openapi.ResourceAction.GET;
import static io.leme.gateway.http.openapi.ResourceAction.LIST;
import static io.leme.gateway.http.openapi.ResourceAction.PATCH;
import static io.leme.gateway.http.openapi.ResourceAction.POST;
import static io.leme.gateway.http.openapi.ResourceAction.PUT;
import static io.leme.gateway.http.openapi.ResourceAction.WATCH;
import static io.leme.gateway.http.openapi.ResourceAction.WATCHLIST;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ObjectForm;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinition.Subresource;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.GroupVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The paths of a resource with their operations. `kubectl` reads the server's capabilities from
/// the parameters and content types of the PATCH operation.
final class ResourcePaths {
    private static final String NAMESPACE = "/namespaces/{namespace}";
    private static final List<String> TEXT_FORMATS =
            List.of(BodyFormat.JSON.mediaType(), BodyFormat.YAML.mediaType());

    private final ResourceDefinition definition;
    private final GroupVersion groupVersion;
    private final SchemaComponents components;
    private final boolean custom;
    private final List<Subresource> subresources;
    private final boolean returnsDeletedObject;
    private final ObjectNode objectSchema;
    private final Supplier<ObjectNode> listSchema;
    private final ObjectNode paths = JsonNodeFactory.instance.objectNode();
    private final Map<String, ObjectNode> parameters = new HashMap<>();

    /// @param schema of the resource's kind
    /// @param components receives the schemas that the operations refer to
    ResourcePaths(Resource resource, ObjectSchema schema, SchemaComponents components) {
        this.definition = resource.definition();
        this.groupVersion = definition.resource().groupVersion();
        this.components = components;
        this.custom = schema.openApi().isPresent();
        // Those of Leme's own kinds answer with other kinds, which have no schema.
        this.subresources =
                schema instanceof PublishedSchema ? List.of() : definition.subresources();
        this.returnsDeletedObject =
                resource.form().map(ObjectForm::returnsDeletedObject).orElse(false);
        if (custom) {
            var written = new CustomComponents(components, definition, schema);
            this.objectSchema = written.addKind();
            this.listSchema = () -> written.addList(objectSchema);
        } else {
            this.objectSchema = components.addKind(definition.kind());
            this.listSchema = () -> components.addKind(groupVersion.kind(definition.listKind()));
        }
    }

    /// The path of a group and version.
    static String root(GroupVersion groupVersion) {
        return (groupVersion.group().isEmpty() ? "/api/" : "/apis/") + groupVersion;
    }

    ObjectNode toJson() {
        var whole = new Subresource("", definition.kind(), definition.verbs());
        String everywhere = "/" + definition.resource().resource();
        String collection = definition.namespaced() ? NAMESPACE + everywhere : everywhere;
        String item = collection + "/{name}";
        add(collection, whole, LIST, POST, DELETECOLLECTION);
        add(item, whole, GET, PUT, DELETE, PATCH);
        for (Subresource each : subresources) {
            String path = item + "/" + each.name();
            if (ConnectPaths.describes(each)) {
                new ConnectPaths(definition, each, components)
                        .addTo(paths, root(groupVersion) + path);
            } else {
                add(path, each, GET, PUT, POST, PATCH);
            }
        }
        add(everywhere, whole, LIST);
        if (!custom) {
            add("/watch" + everywhere, whole, WATCHLIST);
            add("/watch" + collection, whole, WATCHLIST);
            add("/watch" + item, whole, WATCH);
        }
        return paths;
    }

    /// Adds those of the actions that are served.
    private void add(String path, Subresource target, ResourceAction... actions) {
        for (ResourceAction action : actions) {
            if (target.verbs().contains(action.verb())) {
                ObjectNode item = paths.withObjectProperty(root(groupVersion) + path);
                item.set(action.method(), operation(path, target, action));
                ArrayNode shared = item.putArray("parameters");
                for (String name : List.of("name", "namespace")) {
                    if (path.contains("{" + name + "}")) {
                        shared.add(parameter(name));
                    }
                }
                shared.add(parameter("pretty"));
            }
        }
    }

    private ObjectNode operation(String path, Subresource target, ResourceAction action) {
        var builder =
                new OperationBuilder(
                        id(path, target, action),
                        OperationBuilder.groupTag(groupVersion.group())
                                + "_"
                                + groupVersion.version(),
                        action.description(definition.kind().kind(), target.name()));
        action.parameters(custom).forEach(name -> builder.parameter(parameter(name)));
        ObjectNode schema =
                target.kind().equals(definition.kind())
                        ? objectSchema
                        : components.addKind(target.kind());
        addBody(builder, action, schema);
        return builder.build(action.codes(custom), responseTypes(action), response(action, schema))
                .put("x-kubernetes-action", action.name().toLowerCase(Locale.ROOT))
                .set(
                        SchemaComponents.KINDS,
                        SchemaComponents.kindToJson(custom ? definition.kind() : target.kind()));
    }

    /// The id that Kubernetes gives the operation, such as `readAppsV1NamespacedDeploymentScale`.
    private String id(String path, Subresource target, ResourceAction action) {
        boolean inNamespace = path.contains(NAMESPACE);
        return action.idPrefix()
                + OperationBuilder.groupId(groupVersion.group())
                + OperationBuilder.camelCase(groupVersion.version())
                + (action == DELETECOLLECTION ? "Collection" : "")
                + (inNamespace ? "Namespaced" : "")
                + definition.kind().kind()
                + OperationBuilder.camelCase(target.name())
                + (action == WATCHLIST ? "List" : "")
                + (definition.namespaced() && !inNamespace ? "ForAllNamespaces" : "");
    }

    private void addBody(OperationBuilder builder, ResourceAction action, ObjectNode schema) {
        List<String> types = custom ? TEXT_FORMATS : List.of("*/*");
        if (action == POST || action == PUT) {
            builder.body(types, schema, true);
        } else if (action == PATCH) {
            List<String> patches =
                    Stream.of(PatchType.values())
                            .filter(each -> !custom || each != PatchType.STRATEGIC_MERGE_PATCH)
                            .map(PatchType::mediaType)
                            .toList();
            builder.body(patches, components.addPatch(), true);
        } else if (action == DELETE || (action == DELETECOLLECTION && !custom)) {
            GroupVersion within = custom ? SchemaComponents.CORE : groupVersion;
            builder.body(types, components.addSharedKind("DeleteOptions", within), false);
        }
    }

    private List<String> responseTypes(ResourceAction action) {
        if (custom) {
            return TEXT_FORMATS;
        }
        List<String> types = new ArrayList<>(BodyFormat.MEDIA_TYPES);
        if (action.streams()) {
            types.add(BodyFormat.JSON.mediaType() + ";stream=watch");
            types.add(BodyFormat.PROTOBUF.mediaType() + ";stream=watch");
        }
        return types;
    }

    private ObjectNode response(ResourceAction action, ObjectNode schema) {
        return switch (action) {
            case GET, POST, PUT, PATCH -> schema;
            case LIST -> listSchema.get();
            case WATCH, WATCHLIST -> components.addSharedKind("WatchEvent", groupVersion);
            case DELETE, DELETECOLLECTION ->
                    action == DELETE && returnsDeletedObject
                            ? schema
                            : components.addSharedKind("Status", SchemaComponents.CORE);
        };
    }

    private ObjectNode parameter(String name) {
        return parameters.computeIfAbsent(name, this::newParameter);
    }

    private ObjectNode newParameter(String name) {
        ObjectNode parameter = components.descriptions().of("parameter." + name).put("name", name);
        if (name.equals("name") || name.equals("namespace")) {
            parameter.put("in", "path").put("required", true);
        } else {
            parameter.put("in", "query");
        }
        String type =
                switch (name) {
                    case "gracePeriodSeconds", "limit", "timeoutSeconds" -> "integer";
                    case "allowWatchBookmarks",
                            "force",
                            "ignoreStoreReadErrorWithClusterBreakingPotential",
                            "orphanDependents",
                            "sendInitialEvents",
                            "watch" ->
                            "boolean";
                    default -> "string";
                };
        parameter.putObject("schema").put("type", type).put("uniqueItems", true);
        return parameter;
    }
}

package io.leme.gateway.http.openapi;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.codec.BodyFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The paths of a subresource that a kubelet or a pod answers, such as `pods/exec`.
record ConnectPaths(
        ResourceDefinition definition,
        ResourceDefinition.Subresource subresource,
        SchemaComponents components) {
    private static final String STREAMS = "container stderr stdin stdout tty";

    /// A log is text; errors come in the other formats.
    private static final List<String> LOG_FORMATS =
            Stream.concat(Stream.of("text/plain"), BodyFormat.MEDIA_TYPES.stream()).toList();

    /// The query parameters of each subresource.
    private static final Map<String, String> PARAMETERS =
            Map.of(
                    "attach",
                    STREAMS,
                    "exec",
                    "command " + STREAMS,
                    "portforward",
                    "ports",
                    "proxy",
                    "path",
                    "log",
                    "container follow insecureSkipTLSVerifyBackend limitBytes pretty"
                            + " previous sinceSeconds stream tailLines timestamps");

    static boolean describes(ResourceDefinition.Subresource subresource) {
        return PARAMETERS.containsKey(subresource.name());
    }

    void addTo(ObjectNode paths, String path) {
        switch (subresource.name()) {
            case "log" -> add(paths, path, List.of("get"));
            case "proxy" -> {
                var methods = List.of("get", "put", "post", "delete", "options", "head", "patch");
                add(paths, path, methods);
                add(paths, path + "/{path}", methods);
            }
            default -> add(paths, path, List.of("get", "post"));
        }
    }

    private void add(ObjectNode paths, String path, List<String> methods) {
        ObjectNode item = paths.putObject(path);
        methods.forEach(method -> item.set(method, operation(method, path.endsWith("{path}"))));
        ArrayNode parameters = item.putArray("parameters");
        for (String name : List.of("name", "namespace", "path")) {
            if (path.contains("{" + name + "}")) {
                parameters.add(parameter(name).put("in", "path").put("required", true));
            }
        }
        for (String name : requireNonNull(PARAMETERS.get(subresource.name())).split(" ")) {
            parameters.add(parameter(name).put("in", "query"));
        }
    }

    private ObjectNode operation(String method, boolean withPath) {
        boolean log = subresource.name().equals("log");
        String kind = definition.kind().kind();
        String id =
                (log ? "readCoreV1" : "connectCoreV1" + OperationBuilder.camelCase(method))
                        + (definition.namespaced() ? "Namespaced" : "")
                        + kind
                        + OperationBuilder.camelCase(subresource.name())
                        + (withPath ? "WithPath" : "");
        String description =
                "%s the subresource %s of one %s."
                        .formatted(log ? "Reads" : "Connects to", subresource.name(), kind);
        ObjectNode text = MessageComponent.typed("string");
        return new OperationBuilder(id, "core_v1", description)
                .build(List.of("200"), log ? LOG_FORMATS : List.of("*/*"), text)
                .put("x-kubernetes-action", log ? "get" : "connect")
                .set(SchemaComponents.KINDS, SchemaComponents.kindToJson(subresource.kind()));
    }

    private ObjectNode parameter(String name) {
        String type =
                switch (name) {
                    case "limitBytes", "ports", "sinceSeconds", "tailLines" -> "integer";
                    case "command", "container", "name", "namespace", "path", "pretty", "stream" ->
                            "string";
                    default -> "boolean";
                };
        ObjectNode parameter = components.descriptions().of("parameter." + name).put("name", name);
        parameter.putObject("schema").put("type", type).put("uniqueItems", true);
        return parameter;
    }
}

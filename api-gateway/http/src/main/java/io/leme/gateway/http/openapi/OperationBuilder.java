package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;

/// Builds an operation of an OpenAPI 3 document.
final class OperationBuilder {
    private static final Map<String, String> REASONS =
            Map.of("200", "OK", "201", "Created", "202", "Accepted");

    private final ObjectNode operation = JsonNodeFactory.instance.objectNode();

    /// @param id client generators name a method after it
    /// @param tag client generators name a class after it
    OperationBuilder(String id, String tag, String description) {
        operation.putArray("tags").add(tag);
        operation.put("description", description).put("operationId", id);
    }

    /// A group as a part of an id: `RbacAuthorization` for `rbac.authorization.k8s.io`.
    static String groupId(String group) {
        String name =
                group.endsWith(".k8s.io")
                        ? group.substring(0, group.lastIndexOf(".k8s.io"))
                        : group;
        return name.isEmpty() ? "Core" : camelCase(name);
    }

    /// A group as a part of a tag: `rbacAuthorization`.
    static String groupTag(String group) {
        String id = groupId(group);
        return Character.toLowerCase(id.charAt(0)) + id.substring(1);
    }

    static String camelCase(String name) {
        var id = new StringBuilder();
        for (String word : name.replace('.', '-').split("-")) {
            if (!word.isEmpty()) {
                id.append(Character.toUpperCase(word.charAt(0))).append(word, 1, word.length());
            }
        }
        return id.toString();
    }

    void parameter(ObjectNode parameter) {
        operation.withArrayProperty("parameters").add(parameter);
    }

    void body(List<String> mediaTypes, ObjectNode schema, boolean required) {
        ObjectNode body = operation.putObject("requestBody");
        body.set("content", content(mediaTypes, schema));
        if (required) {
            body.put("required", true);
        }
    }

    /// The operation with its responses.
    ObjectNode build(List<String> codes, List<String> mediaTypes, ObjectNode schema) {
        ObjectNode responses = operation.putObject("responses");
        ObjectNode content = content(mediaTypes, schema);
        for (String code : codes) {
            responses.putObject(code).put("description", REASONS.get(code)).set("content", content);
        }
        responses.putObject("401").put("description", "Unauthorized");
        return operation;
    }

    private static ObjectNode content(List<String> mediaTypes, ObjectNode schema) {
        ObjectNode content = JsonNodeFactory.instance.objectNode();
        mediaTypes.forEach(type -> content.putObject(type).set("schema", schema));
        return content;
    }
}

package io.leme.gateway.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.StructType;
import io.leme.gateway.cel.schema.JsonToCelValue;
import io.leme.gateway.cel.schema.RuleSchema;
import io.leme.gateway.cel.schema.SchemaTypes;
import java.util.List;

/// The types of the variables about a request, so that an expression with a misspelled field does
/// not compile.
final class RequestTypes {
    private static final String TEXT = "string";
    private static final RuleSchema SCHEMA = RuleSchema.of(schema());
    private static final SchemaTypes.Typed TYPES = SchemaTypes.of(SCHEMA);

    private RequestTypes() {}

    static CelTypeProvider provider() {
        return TYPES.provider();
    }

    /// @param variable `request`, `namespaceObject`, `user` or `accessReview`
    static CelType of(String variable) {
        return ((StructType) TYPES.self()).findField(variable).orElseThrow().type();
    }

    /// Converts a tree; one of another variable is converted by the types of its values.
    static Object value(String variable, JsonNode tree) {
        return JsonToCelValue.of(tree, SCHEMA.child(variable));
    }

    private static ObjectNode schema() {
        ObjectNode variables = object(JsonNodeFactory.instance.objectNode());
        ObjectNode request = object(property(variables, "request"));
        for (String field : List.of("kind", "requestKind")) {
            texts(object(property(request, field)), "group", "version", "kind");
        }
        for (String field : List.of("resource", "requestResource")) {
            texts(object(property(request, field)), "group", "version", "resource");
        }
        texts(request, "subResource", "requestSubResource", "name", "namespace", "operation");
        ObjectNode user = object(property(request, "userInfo"));
        texts(user, "username", "uid");
        list(property(user, "groups"));
        list(map(property(user, "extra")));
        property(request, "dryRun").put("type", "boolean");
        // Of any type: the schema has no other word for it.
        property(request, "options").put("x-kubernetes-int-or-string", true);

        ObjectNode namespace = object(property(variables, "namespaceObject"));
        ObjectNode metadata = object(property(namespace, "metadata"));
        texts(metadata, "name", "generateName", "namespace", "uid", "resourceVersion");
        for (String field : List.of("creationTimestamp", "deletionTimestamp")) {
            property(metadata, field).put("type", TEXT).put("format", "date-time");
        }
        for (String field : List.of("generation", "deletionGracePeriodSeconds")) {
            property(metadata, field).put("type", "integer");
        }
        map(property(metadata, "labels")).put("type", TEXT);
        map(property(metadata, "annotations")).put("type", TEXT);
        list(property(metadata, "finalizers"));
        list(property(object(property(namespace, "spec")), "finalizers"));
        ObjectNode status = object(property(namespace, "status"));
        texts(status, "phase");
        ObjectNode condition =
                object(property(status, "conditions").put("type", "array").putObject("items"));
        texts(condition, "type", "status", "reason", "message");
        property(condition, "lastTransitionTime").put("type", TEXT).put("format", "date-time");
        property(variables, "user").setAll(user);
        accessReview(object(property(variables, "accessReview")));
        return variables;
    }

    private static void accessReview(ObjectNode spec) {
        texts(spec, "user", "uid");
        list(property(spec, "groups"));
        list(map(property(spec, "extra")));
        texts(object(property(spec, "nonResourceAttributes")), "path", "verb");
        ObjectNode resource = object(property(spec, "resourceAttributes"));
        texts(resource, "namespace", "verb", "group", "version", "resource", "subresource", "name");
        for (String field : List.of("fieldSelector", "labelSelector")) {
            ObjectNode selector = object(property(resource, field));
            texts(selector, "rawSelector");
            ObjectNode requirement =
                    object(
                            property(selector, "requirements")
                                    .put("type", "array")
                                    .putObject("items"));
            texts(requirement, "key", "operator");
            list(property(requirement, "values"));
        }
    }

    private static ObjectNode property(ObjectNode object, String name) {
        return object.withObjectProperty("properties").putObject(name);
    }

    private static ObjectNode object(ObjectNode schema) {
        return schema.put("type", "object");
    }

    private static void texts(ObjectNode object, String... names) {
        for (String name : names) {
            property(object, name).put("type", TEXT);
        }
    }

    /// A list of texts.
    private static void list(ObjectNode schema) {
        schema.put("type", "array").putObject("items").put("type", TEXT);
    }

    /// Returns the schema of the values.
    private static ObjectNode map(ObjectNode schema) {
        return object(schema).putObject("additionalProperties");
    }
}

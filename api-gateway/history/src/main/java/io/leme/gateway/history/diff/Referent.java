package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.GroupVersion;
import java.util.stream.Stream;

/// The name of an object that another one refers to.
///
/// @param namespace ignored if the kind has none
public record Referent(GroupKind kind, String namespace, String name) {
    static Referent core(String kind, String namespace, String name) {
        return new Referent(new GroupKind("", kind), namespace, name);
    }

    /// @param reference has the fields `kind`, `name`, and `apiGroup` or `apiVersion`
    /// @param namespace counts unless the reference has one
    static Referent of(JsonNode reference, String namespace) {
        String group = GroupVersion.parse(reference.path("apiVersion").asText("")).group();
        return new Referent(
                new GroupKind(
                        reference.path("apiGroup").asText(group),
                        reference.path("kind").asText("")),
                reference.path("namespace").asText(namespace),
                reference.path("name").asText(""));
    }

    /// References are hardly validated, and must not lead to another path or key.
    boolean isWellFormed() {
        return !name.isEmpty()
                && Stream.of(namespace, name)
                        .noneMatch(each ->
                                each.contains("/") || each.equals(".") || each.equals(".."));
    }

    @Override
    public String toString() {
        return kind.kind() + " " + name;
    }
}

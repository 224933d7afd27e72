package io.leme.gateway.history;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.meta.GroupVersion;

/// The API group. Commands of a terminal use it too, so it refers to nothing that serves it.
public final class HistoryGroup {
    public static final GroupVersion VERSION = new GroupVersion("history.leme.io", "v1alpha1");

    private HistoryGroup() {}

    /// The beginning of the definition of a kind in this group.
    public static ResourceDefinitionBuilder describe(String plural, String kind) {
        return new ResourceDefinitionBuilder(VERSION, plural, kind).clusterScoped();
    }

    /// A new object of a kind in this group.
    public static ObjectNode object(String kind, String name) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", kind).put("apiVersion", VERSION.toString());
        object.putObject("metadata").put("name", name);
        return object;
    }

    /// A column that shows a field of the object.
    public static TableColumn column(String name, String description, String field) {
        return TableColumn.text(name, description, each -> each.path(field).asText("<unknown>"));
    }
}

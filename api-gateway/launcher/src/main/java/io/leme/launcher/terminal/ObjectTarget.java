package io.leme.launcher.terminal;

import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ResourceType;
import java.util.LinkedHashMap;
import java.util.Map;

/// One object, or all objects of a resource.
///
/// @param namespace empty for all namespaces, and if the resource has none
/// @param name empty for all objects
record ObjectTarget(ResourceType type, String namespace, String name) {
    ApiPath path() {
        return type.path(namespace, name);
    }

    /// The fields by which the history selects these objects.
    Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("group", type.resource().group());
        fields.put("resource", type.resource().resource());
        if (!namespace.isEmpty()) {
            fields.put("namespace", namespace);
        }
        if (!name.isEmpty()) {
            fields.put("name", name);
        }
        return fields;
    }

    @Override
    public String toString() {
        return (name.isEmpty()
                        ? type.resource().groupResource().toString()
                        : type.qualifiedName(name))
                + (namespace.isEmpty() ? "" : " in namespace " + namespace);
    }
}

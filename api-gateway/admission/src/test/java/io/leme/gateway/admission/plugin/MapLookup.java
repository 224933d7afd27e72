package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The objects that a test has put into a map.
///
/// @param objects by `PLURAL/NAME` or `PLURAL/NAMESPACE/NAME`
record MapLookup(Map<String, ObjectNode> objects) implements ObjectLookup {
    @Override
    public Optional<ObjectNode> find(GroupVersionResource resource, NamespacedName name) {
        return Optional.ofNullable(objects.get(resource.resource() + "/" + name));
    }

    @Override
    public List<ObjectNode> all(GroupVersionResource resource, String namespace) {
        return objects.entrySet().stream()
                .filter(each -> each.getKey().startsWith(resource.resource() + "/"))
                .map(Map.Entry::getValue)
                .toList();
    }
}

package io.leme.gateway.http.discovery;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.digest.Digests;
import io.leme.gateway.kind.stored.StorageVersions;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The unaggregated discovery documents, which all clients understand: `APIVersions`,
/// `APIGroupList`, `APIGroup` and `APIResourceList`.
record UnaggregatedDiscovery(ResourceCatalog catalog) {
    private static final int HASH_BYTES = 8;

    /// `/api`: the versions of the core group.
    ///
    /// @param serverAddress address of this server for clients of any network, `host:port`
    ObjectNode coreVersions(String serverAddress) {
        ObjectNode document = document("APIVersions");
        ArrayNode versions = document.putArray("versions");
        catalog.versionsOfGroup("").forEach(each -> versions.add(each.version()));
        document.putArray("serverAddressByClientCIDRs")
                .addObject()
                .put("clientCIDR", "0.0.0.0/0")
                .put("serverAddress", serverAddress);
        return document;
    }

    /// `/apis`: all groups but the core one.
    ObjectNode groupList() {
        ObjectNode document = document("APIGroupList");
        document.put("apiVersion", "v1");
        ArrayNode list = document.putArray("groups");
        groups().forEach((name, versions) -> {
            if (!name.isEmpty()) {
                list.add(describe(object(), name, versions));
            }
        });
        return document;
    }

    /// `/apis/GROUP`; empty if the group is not served.
    Optional<ObjectNode> group(String name) {
        List<GroupVersion> versions = catalog.versionsOfGroup(name);
        return versions.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        describe(document("APIGroup").put("apiVersion", "v1"), name, versions));
    }

    /// `/api/VERSION` or `/apis/GROUP/VERSION`.
    ObjectNode resources(GroupVersion groupVersion) {
        ObjectNode document = document("APIResourceList");
        if (!groupVersion.group().isEmpty()) {
            document.put("apiVersion", "v1");
        }
        document.put("groupVersion", groupVersion.toString());
        List<ObjectNode> list = new ArrayList<>();
        for (var resource : catalog.of(groupVersion)) {
            ObjectNode entry = resource(resource.definition());
            resource.form()
                    .ifPresent(form ->
                            entry.put(
                                    "storageVersionHash",
                                    storageVersionHash(
                                            StorageVersions.announcedAs(form.storedKind()))));
            list.add(entry);
            for (var subresource : resource.definition().subresources()) {
                list.add(subresource(resource.definition(), subresource));
            }
        }
        list.sort(Comparator.comparing(each -> each.path("name").asText("")));
        document.putArray("resources").addAll(list);
        return document;
    }

    /// The versions of each group in the order of the catalog, the preferred one first.
    private Map<String, List<GroupVersion>> groups() {
        Map<String, List<GroupVersion>> groups = new LinkedHashMap<>();
        for (GroupVersion each : catalog.groupVersions()) {
            groups.computeIfAbsent(each.group(), _ -> new ArrayList<>()).add(each);
        }
        return groups;
    }

    private static ObjectNode describe(
            ObjectNode document, String name, List<GroupVersion> versions) {
        document.put("name", name);
        ArrayNode list = document.putArray("versions");
        versions.forEach(each -> list.add(version(each)));
        document.set("preferredVersion", version(versions.getFirst()));
        return document;
    }

    private static ObjectNode version(GroupVersion version) {
        return object().put("groupVersion", version.toString()).put("version", version.version());
    }

    private static ObjectNode resource(ResourceDefinition definition) {
        ObjectNode resource = object();
        resource.put("name", definition.resource().resource());
        resource.put("singularName", definition.singular());
        resource.put("namespaced", definition.namespaced());
        resource.put("kind", definition.kind().kind());
        return withVerbsAndNames(resource, definition);
    }

    /// Adds the fields that both formats of discovery have in common.
    static ObjectNode withVerbsAndNames(ObjectNode resource, ResourceDefinition definition) {
        definition.verbs().forEach(resource.putArray("verbs")::add);
        definition.shortNames().forEach(each -> resource.withArrayProperty("shortNames").add(each));
        definition.categories().forEach(each -> resource.withArrayProperty("categories").add(each));
        return resource;
    }

    private static ObjectNode subresource(
            ResourceDefinition owner, ResourceDefinition.Subresource subresource) {
        ObjectNode resource = object();
        resource.put("name", owner.resource().resource() + "/" + subresource.name());
        resource.put("singularName", "");
        resource.put("namespaced", owner.namespaced());
        boolean foreign =
                !subresource.kind().groupVersion().equals(owner.resource().groupVersion());
        if (foreign) {
            resource.put("group", subresource.kind().group());
            resource.put("version", subresource.kind().version());
        }
        resource.put("kind", subresource.kind().kind());
        subresource.verbs().forEach(resource.putArray("verbs")::add);
        return resource;
    }

    /// Changes when the kind is stored as another version or kind; storage migrators watch for
    /// that.
    private static String storageVersionHash(GroupVersionKind kind) {
        String text = kind.group() + "/" + kind.version() + "/" + kind.kind();
        byte[] hash = Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8));
        return Base64.getEncoder().encodeToString(Arrays.copyOf(hash, HASH_BYTES));
    }

    private static ObjectNode document(String kind) {
        return object().put("kind", kind);
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}

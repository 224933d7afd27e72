package io.leme.launcher.terminal.api;

import io.leme.machinery.meta.GroupVersionResource;
import java.util.List;
import java.util.Locale;

/// A resource as discovery describes it.
///
/// @param names by which it is typed, in lower case: plural, singular and kind
public record ResourceType(
        GroupVersionResource resource,
        String kind,
        boolean namespaced,
        List<String> names,
        List<String> shortNames,
        List<String> categories) {

    /// @param namespace empty for all; ignored unless the resource is namespaced
    /// @param name empty for the collection
    public ApiPath path(String namespace, String name) {
        var path =
                new ApiPath(
                        (resource.group().isEmpty() ? "/api/" : "/apis/")
                                + resource.groupVersion());
        if (namespaced && !namespace.isEmpty()) {
            path = path.child("namespaces").child(namespace);
        }
        path = path.child(resource.resource());
        return name.isEmpty() ? path : path.child(name);
    }

    /// As kubectl names an object, such as `deployment.apps/web`.
    public static String qualifiedName(String group, String kind, String name) {
        return kind.toLowerCase(Locale.ROOT) + (group.isEmpty() ? "" : "." + group) + "/" + name;
    }

    public String qualifiedName(String name) {
        return qualifiedName(resource.group(), kind, name);
    }
}

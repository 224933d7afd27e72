package io.leme.gateway.admission.plugin;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.AdmissionRequest.Operation;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import org.jspecify.annotations.Nullable;

/// Requests for tests that call a plugin directly. The short forms are requests of the gateway for
/// an object of the core group named `o` in the namespace `n`.
public final class AdmissionRequests {
    private AdmissionRequests() {}

    static AdmissionRequest create(String plural, String object) {
        return request(plural, null, tree(object));
    }

    static AdmissionRequest update(String plural, String before, String after) {
        return request(plural, tree(before), tree(after));
    }

    static AdmissionRequest delete(String plural, String object) {
        return request(plural, tree(object), null);
    }

    private static AdmissionRequest request(
            String plural, @Nullable ObjectNode before, @Nullable ObjectNode after) {
        var name = new NamespacedName(plural.equals("namespaces") ? "" : "n", "o");
        return of(
                User.GATEWAY,
                new GroupVersionResource("", "v1", plural),
                "Any",
                name,
                before,
                after);
    }

    /// @param before null for a creation
    /// @param after null for a deletion
    public static AdmissionRequest of(
            User user,
            GroupVersionResource resource,
            String kind,
            NamespacedName name,
            @Nullable ObjectNode before,
            @Nullable ObjectNode after) {
        Operation write = before == null ? Operation.CREATE : Operation.UPDATE;
        return new AdmissionRequest(
                after == null ? Operation.DELETE : write,
                resource,
                resource.groupVersion().kind(kind),
                name.namespace(),
                name.name(),
                "",
                after,
                before,
                user,
                false,
                _ -> {},
                JsonNodeFactory.instance::objectNode);
    }
}

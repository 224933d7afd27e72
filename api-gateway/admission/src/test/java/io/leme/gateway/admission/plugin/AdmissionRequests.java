package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.User;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Requests for objects of the core group named `o` in the namespace `n`.
public final class AdmissionRequests {
    private AdmissionRequests() {}

    static AdmissionRequest create(String plural, String object) {
        return request(AdmissionRequest.Operation.CREATE, plural, tree(object), null);
    }

    static AdmissionRequest update(String plural, String before, String after) {
        return request(AdmissionRequest.Operation.UPDATE, plural, tree(after), tree(before));
    }

    static AdmissionRequest delete(String plural, String object) {
        return request(AdmissionRequest.Operation.DELETE, plural, null, tree(object));
    }

    private static AdmissionRequest request(
            AdmissionRequest.Operation operation,
            String plural,
            @Nullable ObjectNode object,
            @Nullable ObjectNode before) {
        return new AdmissionRequest(
                operation,
                new GroupVersionResource("", "v1", plural),
                new GroupVersionKind("", "v1", "Any"),
                plural.equals("namespaces") ? "" : "n",
                "o",
                "",
                object,
                before,
                User.GATEWAY,
                false,
                _ -> {},
                JsonNodeFactory.instance::objectNode);
    }

    static ObjectNode tree(String json) {
        try {
            return (ObjectNode) new ObjectMapper().readTree(json.replace('\'', '"'));
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }
}

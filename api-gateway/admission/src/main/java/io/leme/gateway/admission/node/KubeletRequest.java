package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.AdmissionRequest.Operation;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.GoText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A request of the kubelet of a node.
///
/// @param node its name
record KubeletRequest(AdmissionRequest request, String node) {
    private static final String USER = "system:node:";
    private static final String GROUP = "system:nodes";

    /// Empty if the requester is no kubelet.
    static Optional<KubeletRequest> of(AdmissionRequest request) {
        User requester = request.requester();
        if (!requester.name().startsWith(USER) || !requester.groups().contains(GROUP)) {
            return Optional.empty();
        }
        var ofKubelet = new KubeletRequest(request, requester.name().substring(USER.length()));
        if (ofKubelet.node().isEmpty()) {
            throw ofKubelet.refusal(
                    "could not determine node from user " + GoText.quoted(requester.name()));
        }
        return Optional.of(ofKubelet);
    }

    boolean is(Operation operation) {
        return request.operation() == operation;
    }

    /// The present object; a missing node for creations.
    JsonNode before() {
        return orMissing(request.oldObject());
    }

    /// The new object; a missing node for deletions.
    JsonNode after() {
        return orMissing(request.object());
    }

    private static JsonNode orMissing(@Nullable JsonNode object) {
        return object == null ? JsonNodeFactory.instance.missingNode() : object;
    }

    /// Whether a field differs between the two states. An empty one is like none.
    boolean changes(String pointer) {
        JsonNode old = before().at(pointer);
        JsonNode now = after().at(pointer);
        return !(old.isEmpty() && now.isEmpty()) && !old.equals(now);
    }

    ApiException refusal(String why) {
        return request.forbidden(why);
    }

    /// A refusal that begins with the name of the node.
    ApiException nodeRefusal(String why) {
        return refusal("node " + GoText.quoted(node) + " " + why);
    }
}

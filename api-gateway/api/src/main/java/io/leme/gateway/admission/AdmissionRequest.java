package io.leme.gateway.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldError;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A write, or a connection to a pod or a node, that is about to happen.
///
/// @param operation which verb
/// @param resource type of the object
/// @param kind of the object
/// @param namespace empty for cluster-scoped types
/// @param name empty while a name is still to be generated
/// @param subresource empty for the main resource
/// @param object the new state, or the options of a connection; null for deletions; mutating
///   plugins may change it
/// @param oldObject the present state; null for creations and connections; never changed
/// @param requester the authenticated user
/// @param dryRun whether nothing will be written
/// @param warnings takes texts for `Warning` headers
/// @param options the `CreateOptions`, `UpdateOptions` or `DeleteOptions`
public record AdmissionRequest(
        Operation operation,
        GroupVersionResource resource,
        GroupVersionKind kind,
        String namespace,
        String name,
        String subresource,
        @Nullable ObjectNode object,
        @Nullable ObjectNode oldObject,
        User requester,
        boolean dryRun,
        Consumer<String> warnings,
        Supplier<ObjectNode> options) {
    private static final GroupResource NAMESPACES = new GroupResource("", "namespaces");
    private static final String RULES_GROUP = "admissionregistration.k8s.io";

    /// The verbs that admission sees.
    public enum Operation {
        CREATE,
        UPDATE,
        DELETE,
        CONNECT
    }

    /// The options of an update or an apply that creates its object. Webhooks and policies see them
    /// as those of any creation.
    public record UpsertOptions(WriteOptions options) implements Supplier<ObjectNode> {
        @Override
        public ObjectNode get() {
            return options.toObject("CreateOptions");
        }
    }

    /// The namespace that selectors and webhooks see. For a namespace it is its own name.
    public String scope() {
        return isOfNamespace() ? name : namespace;
    }

    /// Whether an update or an apply creates the object, whose name is then in the URL.
    public boolean isUpsert() {
        return options instanceof UpsertOptions;
    }

    /// Whether the object is a namespace.
    public boolean isOfNamespace() {
        return resource.groupResource().equals(NAMESPACES);
    }

    /// Whether the object is an admission policy or the binding of one.
    public boolean isOfPolicy() {
        return resource.group().equals(RULES_GROUP)
                && switch (resource.resource()) {
                    case "validatingadmissionpolicies",
                            "validatingadmissionpolicybindings",
                            "mutatingadmissionpolicies",
                            "mutatingadmissionpolicybindings" ->
                            true;
                    default -> false;
                };
    }

    /// Whether the object configures admission webhooks.
    public boolean isOfWebhookConfiguration() {
        return resource.group().equals(RULES_GROUP)
                && switch (resource.resource()) {
                    case "validatingwebhookconfigurations", "mutatingwebhookconfigurations" -> true;
                    default -> false;
                };
    }

    /// The error that refuses this request.
    public ApiException forbidden(String why) {
        return ApiErrors.forbidden(resource.groupResource(), name, why);
    }

    /// The error that refuses this request for the fields of its object.
    public ApiException invalid(List<FieldError> errors) {
        return ApiErrors.invalid(kind.groupKind(), name, errors);
    }

    /// The same for one field that is forbidden.
    public ApiException invalid(String field, String why) {
        return invalid(List.of(FieldError.forbidden(field, why)));
    }
}

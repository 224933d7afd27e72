package io.leme.gateway.kind.action;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import java.util.ArrayList;
import java.util.List;

/// Validates the request bodies of `pods/binding` and `pods/eviction`.
final class PodActionRules {
    private static final GroupKind EVICTION = new GroupKind("policy", "Eviction");
    private static final String UNSAFE = "ignoreStoreReadErrorWithClusterBreakingPotential";

    private PodActionRules() {}

    /// A binding names the pod of the URL and a node.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest for another pod, else without
    ///   a reason
    static void requireBinding(NamespacedName pod, ObjectNode binding) {
        requireName(pod, binding, "Binding");
        List<FieldError> errors = new ArrayList<>();
        String kind = binding.at("/target/kind").asText("");
        if (!kind.isEmpty() && !kind.equals("Node")) {
            errors.add(FieldError.notSupported("target.kind", kind, List.of("Node", "<empty>")));
        }
        String node = binding.at("/target/name").asText("");
        if (node.isEmpty()) {
            errors.add(FieldError.required("target.name", ""));
        } else if (errors.isEmpty()) {
            NameRules.dnsSubdomain(node)
                    .forEach(problem ->
                            errors.add(FieldError.invalid("target.name", node, problem)));
        }
        if (!errors.isEmpty()) {
            throw ApiErrors.unknown(errors);
        }
    }

    /// An eviction names the pod of the URL, and has no option that only a delete supports.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest for another pod, else Invalid
    static void requireEviction(NamespacedName pod, ObjectNode eviction) {
        requireName(pod, eviction, "Eviction");
        if (eviction.path("deleteOptions").path(UNSAFE).asBoolean(false)) {
            throw ApiErrors.invalid(
                    EVICTION,
                    pod.name(),
                    List.of(
                            FieldError.invalid(
                                    "deleteOptions." + UNSAFE,
                                    true,
                                    "can not be set for pod eviction, try after removing the "
                                            + "option")));
        }
    }

    private static void requireName(NamespacedName pod, ObjectNode body, String kind) {
        if (!ObjectMeta.of(body).name().equals(pod.name())) {
            throw ApiErrors.badRequest("name in URL does not match name in " + kind + " object");
        }
    }
}

package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import java.util.List;

/// Role bindings: their subjects, and the role, which is immutable.
///
/// @param namespaced true for `RoleBinding`, false for `ClusterRoleBinding`
public record RoleBindingRules(boolean namespaced) implements KindRules {
    private static final String GROUP = "rbac.authorization.k8s.io";

    @Override
    public void validate(ValidatedField binding) {
        ValidatedField kind = binding.at("roleRef").at("kind");
        List<String> kinds = namespaced ? List.of("Role", "ClusterRole") : List.of("ClusterRole");
        kind.oneOf(kinds);
        binding.at("subjects").elements().forEach(this::subject);
    }

    private void subject(ValidatedField subject) {
        ValidatedField group = subject.at("apiGroup");
        switch (subject.at("kind").text()) {
            case "ServiceAccount" -> {
                subject.at("name").validateIfNonEmpty(NameRules::dnsSubdomain);
                if (group.isNonEmpty()) {
                    group.notSupported(List.of(""));
                }
                if (!namespaced) {
                    subject.at("namespace").requireNonEmpty();
                }
            }
            case "User", "Group" -> {
                if (!group.text().equals(GROUP)) {
                    group.notSupported(List.of(GROUP));
                }
            }
            default -> subject.at("kind").notSupported(List.of("ServiceAccount", "User", "Group"));
        }
    }

    @Override
    public void validateUpdate(ValidatedField binding, ObjectNode current) {
        ValidatedField role = binding.at("roleRef");
        if (!role.value().equals(current.path("roleRef"))) {
            ObjectNode shown = JsonNodeFactory.instance.objectNode();
            shown.put("APIGroup", role.at("apiGroup").text());
            shown.put("Kind", role.at("kind").text());
            shown.put("Name", role.at("name").text());
            role.invalid(shown, "field is immutable");
        }
    }
}

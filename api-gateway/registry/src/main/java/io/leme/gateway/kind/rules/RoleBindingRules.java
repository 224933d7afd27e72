package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;

/// Role bindings and cluster role bindings: their role is immutable.
public final class RoleBindingRules implements KindRules {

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

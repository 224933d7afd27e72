package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.gateway.kind.validation.pod.PodSpecValidation;
import java.util.Set;

/// Kinds whose only special field is a pod template.
///
/// @param template path of the template, names separated by dots
public record PodTemplateRules(String template) implements KindRules {
    @Override
    public void defaults(ObjectNode object) {
        PodSpecDefaults.defaults(object.at("/" + template.replace('.', '/') + "/spec"));
    }

    @Override
    public void validate(ValidatedField object) {
        ValidatedField place = object;
        for (String name : template.split("\\.", -1)) {
            place = place.at(name);
        }
        PodSpecValidation.template(place, Set.of());
    }
}

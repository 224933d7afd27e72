package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.PodSpecValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.Map;
import java.util.Set;

/// Replication controllers: their selector, a plain map, matches the labels of the template.
public final class ReplicationControllerRules implements KindRules {
    @Override
    public void defaults(ObjectNode controller) {
        PodSpecDefaults.defaults(controller.at("/spec/template/spec"));
    }

    @Override
    public void validate(ValidatedField controller) {
        ValidatedField spec = controller.at("spec");
        ValidatedField template = spec.at("template");
        if (!template.isPresent()) {
            return;
        }
        ValidatedField labels = template.at("metadata").at("labels");
        for (Map.Entry<String, JsonNode> wanted : spec.at("selector").value().properties()) {
            if (!wanted.getValue().equals(labels.value().path(wanted.getKey()))) {
                labels.invalid("`selector` does not match template `labels`");
                break;
            }
        }
        PodSpecValidation.template(template, Set.of());
        WorkloadRules.requireEndless(template.at("spec"), "ReplicationController");
    }
}

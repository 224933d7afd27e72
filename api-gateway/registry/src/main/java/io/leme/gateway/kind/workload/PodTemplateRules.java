package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;

/// Pod templates: the defaults of their `spec`.
public final class PodTemplateRules implements KindRules {
    @Override
    public void defaults(ObjectNode object) {
        PodSpecDefaults.defaults(object.at("/template/spec"));
    }
}

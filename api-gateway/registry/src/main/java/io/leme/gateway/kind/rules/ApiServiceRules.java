package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.view.ConditionStatus;
import java.time.InstantSource;

/// API services: the server of a group and version. Those without a `service` stand for what the
/// gateway serves itself, and are available as soon as they exist.
public record ApiServiceRules(InstantSource clock) implements KindRules {

    @Override
    public void prepareForCreate(ObjectNode api) {
        if (!api.at("/spec/service").isObject()) {
            api.withObjectProperty("status")
                    .putArray("conditions")
                    .addObject()
                    .put("type", "Available")
                    .put("status", ConditionStatus.TRUE.text())
                    .put("lastTransitionTime", KubernetesTime.seconds(clock.instant()))
                    .put("reason", "Local")
                    .put("message", "Local APIServices are always available");
        }
    }
}

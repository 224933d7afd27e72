package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.KubernetesTime;
import java.time.InstantSource;

/// Device taint rules: the time from which tolerations count.
public record DeviceTaintRuleRules(InstantSource clock) implements KindRules {
    private static final String TIME_ADDED = "timeAdded";

    @Override
    public void defaults(ObjectNode rule) {
        defaultTime(rule.withObjectProperty("spec").withObjectProperty("taint"), clock);
    }

    static void defaultTime(JsonNode taint, InstantSource clock) {
        if (taint instanceof ObjectNode own && !own.hasNonNull(TIME_ADDED)) {
            own.put(TIME_ADDED, KubernetesTime.seconds(clock.instant()));
        }
    }

    /// A new effect counts from now, unless the writer has set a new time too.
    @Override
    public void prepareForUpdate(ObjectNode rule, ObjectNode current, String subresource) {
        JsonNode before = current.at("/spec/taint");
        if (rule.at("/spec/taint") instanceof ObjectNode taint
                && !taint.path("effect").equals(before.path("effect"))
                && taint.path(TIME_ADDED).equals(before.path(TIME_ADDED))) {
            taint.put(TIME_ADDED, KubernetesTime.seconds(clock.instant()));
        }
    }
}

package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.Map;

/// Priority classes: the highest values and the prefix `system-` are reserved for Kubernetes.
public final class PriorityClassRules implements KindRules {
    private static final long HIGHEST = 1_000_000_000;
    private static final String PREFIX = "system-";
    private static final Map<String, Long> SYSTEM =
            Map.of(
                    "system-node-critical", 2_000_001_000L,
                    "system-cluster-critical", 2_000_000_000L);

    @Override
    public void prepareForDelete(ObjectNode priority) {
        String name = ObjectMeta.of(priority).name();
        if (SYSTEM.containsKey(name)) {
            throw ApiErrors.forbidden(
                    new GroupResource("scheduling.k8s.io", "priorityclasses"),
                    name,
                    "this is a system priority class and cannot be deleted");
        }
    }

    @Override
    public void validateCreate(ValidatedField priority) {
        ValidatedField value = priority.at("value");
        String name = ObjectMeta.of(priority.tree()).name();
        if (!name.startsWith(PREFIX)) {
            if (value.number() > HIGHEST) {
                value.forbidden("maximum allowed value of a user defined priority is " + HIGHEST);
            }
            return;
        }
        Long fixed = SYSTEM.get(name);
        String problem = "";
        if (fixed == null) {
            problem = name + " is not a known system priority class";
        } else if (value.number() != fixed) {
            problem = "value of " + name + " PriorityClass must be " + fixed;
        } else if (priority.at("globalDefault").isTrue()) {
            problem = "globalDefault of " + name + " PriorityClass must be false";
        }
        if (!problem.isEmpty()) {
            priority.at("metadata")
                    .at("name")
                    .forbidden(
                            "priority class names with 'system-' prefix are reserved for system "
                                    + "use only. error: "
                                    + problem);
        }
    }
}

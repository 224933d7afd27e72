package io.leme.simulation.node.stream;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.simulation.node.pod.VariableExpansion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The environment variables of a container: those with a value, and those from fields of the pod.
final class ContainerEnvironment {
    /// Those of the spec. A reference can't name the others, because a kubelet does not know them.
    private final Map<String, String> declared = new LinkedHashMap<>();

    private final VariableExpansion expansion = new VariableExpansion();

    private ContainerEnvironment(PodContainer container) {
        for (JsonNode each : container.spec().path("env")) {
            String name = each.path("name").asText();
            String field = each.at("/valueFrom/fieldRef/fieldPath").asText("");
            if (!field.isEmpty()) {
                declared.put(name, VariableExpansion.field(container.pod(), field));
            } else if (!each.has("valueFrom")) {
                declared.put(name, expand(each.path("value").asText("")));
            }
        }
    }

    static Map<String, String> of(PodContainer container) {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        variables.put("HOSTNAME", container.hostname());
        variables.put("HOME", "/root");
        variables.putAll(new ContainerEnvironment(container).declared);
        return variables;
    }

    /// `command` and `args`, with their references to variables replaced.
    static List<String> expandedCommand(PodContainer container) {
        return container.command().stream()
                .map(new ContainerEnvironment(container)::expand)
                .toList();
    }

    /// Replaces `$(NAME)` with an earlier variable.
    private String expand(String value) {
        return expansion.expand(value, name -> Optional.ofNullable(declared.get(name)));
    }
}

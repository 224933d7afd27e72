package io.leme.gateway.kind.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.view.ContainerView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Validates the containers of a pod: regular, init and ephemeral ones.
///
/// @param volumes type of each volume by its name
/// @param graceSeconds termination grace period of the pod
record ContainerValidation(Map<String, String> volumes, long graceSeconds) {
    private static final String NOT_INIT =
            "may not be set for init containers without restartPolicy=Always";
    private static final String NOT_EPHEMERAL = "cannot be set for an Ephemeral Container";
    private static final List<String> NOT_IN_EPHEMERAL =
            List.of(
                    "ports",
                    "resizePolicy",
                    "restartPolicy",
                    "restartPolicyRules",
                    "livenessProbe",
                    "readinessProbe",
                    "startupProbe",
                    "lifecycle");

    /// The init, regular and ephemeral containers.
    static List<ValidatedField> all(ValidatedField spec) {
        List<ValidatedField> all = new ArrayList<>(spec.at("initContainers").elements());
        all.addAll(spec.at("containers").elements());
        all.addAll(spec.at("ephemeralContainers").elements());
        return all;
    }

    void check(ValidatedField spec) {
        Set<String> names = new HashSet<>();
        Set<String> hostPorts = new HashSet<>();
        for (ValidatedField container : spec.at("containers").elements()) {
            common(container);
            unique(container, names);
            HandlerValidation.check(container, graceSeconds);
        }
        for (ValidatedField container : spec.at("containers").elements()) {
            hostPorts(container, hostPorts);
        }
        for (ValidatedField container : spec.at("initContainers").elements()) {
            common(container);
            initContainer(container);
            unique(container, names);
            hostPorts(container, new HashSet<>());
        }
        for (ValidatedField container : spec.at("ephemeralContainers").elements()) {
            common(container);
            ephemeralContainer(container, names);
            unique(container, names);
        }
    }

    private void common(ValidatedField container) {
        ports(container.at("ports"));
        EnvironmentValidation.check(container);
        ValidatedField policies = container.at("resizePolicy");
        for (JsonNode policy : policies.value()) {
            policies.with(policy.path("resourceName")).oneOfIfPresent(List.of("cpu", "memory"));
            policies.with(policy.path("restartPolicy"))
                    .oneOfIfPresent(List.of("NotRequired", "RestartContainer"));
        }
        VolumeValidation.mounts(container, volumes);
        ContainerResourceValidation.check(container.at("resources"));
        SecurityContextValidation.container(container.at("securityContext"));
    }

    private static void unique(ValidatedField container, Set<String> names) {
        if (!names.add(container.at("name").text())) {
            container.at("name").duplicate();
        }
    }

    /// Names of ports are unique in a container.
    private static void ports(ValidatedField ports) {
        Set<String> names = new HashSet<>();
        for (ValidatedField port : ports.elements()) {
            ValidatedField name = port.at("name");
            boolean named = name.isNonEmpty() && NameRules.portName(name.text()).isEmpty();
            if (named && !names.add(name.text())) {
                name.duplicate();
            }
        }
    }

    private static void hostPorts(ValidatedField container, Set<String> taken) {
        for (ValidatedField port : container.at("ports").elements()) {
            long number = port.at("hostPort").number();
            String text =
                    port.at("protocol").text() + "/" + port.at("hostIP").text() + "/" + number;
            if (number != 0 && !taken.add(text)) {
                port.at("hostPort").duplicateOf(text);
            }
        }
    }

    private void initContainer(ValidatedField container) {
        if (new ContainerView(container.value()).isSidecar()) {
            HandlerValidation.check(container, graceSeconds);
            return;
        }
        for (String field :
                List.of("lifecycle", "livenessProbe", "readinessProbe", "startupProbe")) {
            if (container.at(field).isPresent()) {
                container.at(field).forbidden(NOT_INIT);
            }
        }
        for (ValidatedField policy : container.at("resizePolicy").elements()) {
            if (policy.at("restartPolicy").text().equals("RestartContainer")) {
                policy.at("restartPolicy")
                        .invalid(
                                "must not be set to 'RestartContainer' for non-sidecar "
                                        + "initContainers");
            }
        }
    }

    private static void ephemeralContainer(ValidatedField container, Set<String> others) {
        ValidatedField target = container.at("targetContainerName");
        if (target.isNonEmpty() && !others.contains(target.text())) {
            target.notFound();
        }
        for (String field : NOT_IN_EPHEMERAL) {
            if (container.at(field).isPresent()) {
                container.at(field).forbidden(NOT_EPHEMERAL);
            }
        }
        if (container.at("resources").isNonEmpty()) {
            container.at("resources").forbidden(NOT_EPHEMERAL);
        }
        for (ValidatedField mount : container.at("volumeMounts").elements()) {
            for (String field : List.of("subPath", "subPathExpr")) {
                if (mount.at(field).isNonEmpty()) {
                    mount.at(field).forbidden(NOT_EPHEMERAL);
                }
            }
        }
    }
}

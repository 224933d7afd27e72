package io.leme.gateway.kind.validation;

import io.leme.machinery.meta.format.NameRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Validates the containers of a pod: regular, init and ephemeral ones.
///
/// @param volumes type of each volume by its name
record ContainerValidation(Map<String, String> volumes) {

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
            RuleTable.check("hooks-and-probes", container);
        }
        for (ValidatedField container : spec.at("containers").elements()) {
            hostPorts(container, hostPorts);
        }
        for (ValidatedField container : spec.at("initContainers").elements()) {
            common(container);
            RuleTable.check("init-container", container);
            unique(container, names);
            hostPorts(container, new HashSet<>());
        }
        for (ValidatedField container : spec.at("ephemeralContainers").elements()) {
            common(container);
            ValidatedField target = container.at("targetContainerName");
            if (target.isNonEmpty() && !names.contains(target.text())) {
                target.notFound();
            }
            RuleTable.check("ephemeral-container", container);
            unique(container, names);
        }
    }

    private void common(ValidatedField container) {
        portNames(container.at("ports"));
        RuleTable.check("container", container);
        VolumeValidation.mounts(container, volumes);
        ContainerResourceValidation.check(container.at("resources"));
        RuleTable.check("container-security-context", container.at("securityContext"));
    }

    private static void unique(ValidatedField container, Set<String> names) {
        if (!names.add(container.at("name").text())) {
            container.at("name").duplicate();
        }
    }

    private static void hostPorts(ValidatedField container, Set<String> taken) {
        for (ValidatedField port : container.at("ports").elements()) {
            long number = port.at("hostPort").number();
            if (number == 0) {
                continue;
            }
            String text =
                    port.at("protocol").text() + "/" + port.at("hostIP").text() + "/" + number;
            if (!taken.add(text)) {
                port.at("hostPort").duplicateOf(text);
            }
        }
    }

    /// Names of ports are unique in a container.
    private static void portNames(ValidatedField ports) {
        Set<String> names = new HashSet<>();
        for (ValidatedField port : ports.elements()) {
            ValidatedField name = port.at("name");
            if (name.isNonEmpty()
                    && !names.add(name.text())
                    && NameRules.portName(name.text()).isEmpty()) {
                name.duplicate();
            }
        }
    }
}

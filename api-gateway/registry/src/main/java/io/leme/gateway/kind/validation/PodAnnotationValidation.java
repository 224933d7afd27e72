package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.gateway.admission.pod.PodAdmission;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Validates the annotations of pods and pod templates that Kubernetes acts on.
public final class PodAnnotationValidation {
    private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";
    private static final String TOLERATIONS = "scheduler.alpha.kubernetes.io/tolerations";

    /// Without a plus sign and leading zeros.
    private static final Pattern COST = Pattern.compile("0|[1-9][0-9]{0,9}|-[0-9]{1,10}");

    private PodAnnotationValidation() {}

    /// Validates the annotations of a new pod or of a template.
    public static void check(ValidatedField annotations, ValidatedField spec) {
        if (annotations.isNonEmpty()) {
            values(annotations, MissingNode.getInstance(), spec);
            SecurityProfileAnnotations.checkAgainstFields(annotations.value(), spec);
        }
    }

    /// Validates a write of an existing pod, through any subresource. Whether it is a mirror pod
    /// and its AppArmor annotations are fixed, because admission checks them only in new pods.
    public static void checkUpdate(ValidatedField pod, JsonNode current) {
        ValidatedField annotations = pod.at("metadata").at("annotations");
        JsonNode before = current.at("/metadata/annotations");
        if (annotations.value().equals(before)) {
            return;
        }
        for (Map.Entry<String, JsonNode> old : before.properties()) {
            ValidatedField now = annotations.key(old.getKey());
            if (!now.value().equals(old.getValue())) {
                forbidIfFixed(now, "remove or update");
            }
        }
        for (ValidatedField now : annotations.entries()) {
            if (!before.has(now.name())) {
                forbidIfFixed(now, "add");
            }
        }
        values(annotations, before, pod.at("spec"));
    }

    private static void forbidIfFixed(ValidatedField annotation, String change) {
        if (annotation.name().startsWith(SecurityProfileAnnotations.APP_ARMOR)) {
            annotation.forbidden("may not " + change + " AppArmor annotations");
        } else if (annotation.name().equals(PodAdmission.MIRROR)) {
            annotation.forbidden("may not " + change + " mirror pod annotation");
        }
    }

    /// Validates the values that differ from the stored ones.
    private static void values(ValidatedField annotations, JsonNode before, ValidatedField spec) {
        Set<String> containers = new HashSet<>();
        ContainerValidation.all(spec).forEach(each -> containers.add(each.at("name").text()));
        for (ValidatedField annotation : annotations.entries()) {
            if (!annotation.value().equals(before.path(annotation.name()))) {
                value(annotations, annotation, spec);
                SecurityProfileAnnotations.check(annotations, annotation, containers);
            }
        }
    }

    private static void value(
            ValidatedField annotations, ValidatedField annotation, ValidatedField spec) {
        switch (annotation.name()) {
            case PodAdmission.MIRROR -> {
                if (!spec.at("nodeName").isNonEmpty()) {
                    annotation.invalid("must set spec.nodeName if mirror pod annotation is set");
                }
            }
            case DELETION_COST -> {
                if (!isCost(annotation.text())) {
                    annotation.invalid("must be a 32bit integer");
                }
            }
            case TOLERATIONS -> tolerations(annotations);
            default -> {
                // Other annotations may have any value.
            }
        }
    }

    private static boolean isCost(String text) {
        return COST.matcher(text).matches() && Long.parseLong(text) == (int) Long.parseLong(text);
    }

    private static void tolerations(ValidatedField annotations) {
        JsonNode list = AnnotationJson.list(annotations, TOLERATIONS, "tolerations");
        annotations
                .at(TOLERATIONS)
                .with(list)
                .elements()
                .forEach(each -> RuleTable.check("toleration", each));
    }
}

package io.leme.gateway.kind.validation;

import io.leme.machinery.meta.format.NameRules;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Validates the `spec` of pods and pod templates.
public final class PodSpecValidation {
    private static final Pattern HEADER = Pattern.compile("[-A-Za-z0-9]+");
    private static final String WRONG_HEADER =
            "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. "
                    + "'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')";

    private static final long DEFAULT_GRACE_SECONDS = 30;

    private PodSpecValidation() {}

    /// Validates a pod template: its labels and its `spec`.
    ///
    /// @param claimed names of volumes from `volumeClaimTemplates`, which every pod gets too
    public static void template(ValidatedField template, Set<String> claimed) {
        ValidatedField labels = template.at("metadata").at("labels");
        LabelSelectorValidation.labels(
                new ValidatedField(template.path() + ".labels", labels.value(), labels.errors()));
        for (ValidatedField annotation : template.at("metadata").at("annotations").entries()) {
            NameRules.qualifiedName(annotation.name().toLowerCase(Locale.ROOT))
                    .forEach(problem ->
                            template.at("annotations").invalid(annotation.name(), problem));
        }
        PodAnnotationValidation.check(
                template.at("annotations").with(template.at("metadata").at("annotations").value()),
                template.at("spec"));
        check(template.at("spec"), claimed);
        ValidatedField ephemeral = template.at("spec").at("ephemeralContainers");
        if (ephemeral.isNonEmpty()) {
            ephemeral.forbidden("ephemeral containers not allowed in pod template");
        }
    }

    /// @param claimed names of volumes from `volumeClaimTemplates`, which every pod gets too
    static void check(ValidatedField spec, Set<String> claimed) {
        Map<String, String> volumes = VolumeValidation.check(spec.at("volumes"));
        claimed.forEach(name -> volumes.put(name, "persistentVolumeClaim"));
        new ContainerValidation(volumes).check(spec);
        RuleTable.check("pod-settings", spec);
    }

    /// A lifecycle hook may not sleep longer than the grace period of its pod.
    static void sleep(ValidatedField action) {
        String period = "terminationGracePeriodSeconds";
        long grace = action.enclosingWith(period).at(period).value().asLong(DEFAULT_GRACE_SECONDS);
        long seconds = action.at("seconds").number();
        if (seconds < 0 || seconds > grace) {
            action.invalid(
                    seconds, "must be non-negative and less than " + period + " (" + grace + ")");
        }
    }

    static List<String> httpHeader(String name) {
        return HEADER.matcher(name).matches() ? List.of() : List.of(WRONG_HEADER);
    }

    /// A label value, whose problems Kubernetes reports as one error here.
    static List<String> tolerationValue(String value) {
        List<String> problems = NameRules.labelValue(value);
        return problems.isEmpty() ? problems : List.of(String.join(";", problems));
    }
}

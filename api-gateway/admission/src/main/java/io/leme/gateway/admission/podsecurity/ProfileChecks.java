package io.leme.gateway.admission.podsecurity;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The checks of the profiles by which the kernel confines processes: AppArmor, SELinux and
/// seccomp.
final class ProfileChecks {
    private static final String APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/";
    private static final String SECCOMP_OF_POD = "seccomp.security.alpha.kubernetes.io/pod";
    private static final String SECCOMP = "container.seccomp.security.alpha.kubernetes.io/";

    private static final String SECCOMP_PROFILE = "seccompProfile";
    private static final String SECCOMP_TYPE = "seccompProfile/type";
    private static final Set<String> CONFINED = Set.of("RuntimeDefault", "Localhost");

    private ProfileChecks() {}

    /// AppArmor may not be switched off, neither by fields nor by annotations.
    static Optional<Violation> appArmor(CheckedPod pod) {
        var setters = pod.setters("appArmorProfile/type", ProfileChecks::isUnconfined);
        SortedSet<String> annotations = new TreeSet<>();
        for (var annotation : pod.metadata().path("annotations").properties()) {
            String profile = annotation.getValue().asText("");
            if (annotation.getKey().startsWith(APP_ARMOR)
                    && !profile.isEmpty()
                    && !profile.equals("runtime/default")
                    && !profile.startsWith("localhost/")) {
                annotations.add(annotation.getKey() + "=" + GoText.quoted(profile));
            }
        }
        List<String> names = new ArrayList<>(setters.names());
        List<String> values = new ArrayList<>(setters.values());
        if (!annotations.isEmpty()) {
            names.add(Wording.counted("annotation", annotations));
            values.addAll(annotations);
        }
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Violation(
                                Wording.counted("forbidden AppArmor profile", values),
                                "%s must not set AppArmor profile type to %s"
                                        .formatted(
                                                String.join(" and ", names),
                                                Wording.quoted(values))));
    }

    /// The SELinux type has to be one for containers, and user and role may not be set.
    static PodCheck seLinux(Set<String> allowedTypes) {
        return pod -> {
            SortedSet<String> types = new TreeSet<>();
            SortedSet<String> parts = new TreeSet<>();
            var setters =
                    pod.setters(
                            "seLinuxOptions",
                            options -> {
                                String type = options.path("type").asText("");
                                boolean forbidden = !type.isEmpty() && !allowedTypes.contains(type);
                                if (forbidden) {
                                    types.add(type);
                                }
                                for (String part : List.of("user", "role")) {
                                    if (!options.path(part).asText("").isEmpty()) {
                                        parts.add(part);
                                        forbidden = true;
                                    }
                                }
                                return forbidden;
                            });
            if (setters.isEmpty()) {
                return Optional.empty();
            }
            List<String> details = new ArrayList<>();
            if (!types.isEmpty()) {
                details.add(Wording.counted("type", types) + " " + Wording.quoted(types));
            }
            parts.reversed().forEach(part -> details.add(part + " may not be set"));
            return Optional.of(
                    new Violation(
                            "seLinuxOptions",
                            setters
                                    + " set forbidden securityContext.seLinuxOptions: "
                                    + String.join("; ", details)));
        };
    }

    /// Seccomp may not be switched off by annotations, which older versions had for it.
    static Optional<Violation> seccompAnnotations(CheckedPod pod) {
        JsonNode annotations = pod.metadata().path("annotations");
        SortedSet<String> forbidden = new TreeSet<>();
        Stream.concat(
                        Stream.of(SECCOMP_OF_POD),
                        pod.containers(_ -> true).stream().map(SECCOMP::concat))
                .filter(annotations::has)
                .filter(key -> !isSeccompAnnotationAllowed(annotations.path(key).asText("")))
                .forEach(key ->
                        forbidden.add(key + "=" + GoText.quoted(annotations.path(key).asText(""))));
        return forbidden.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Violation(
                                SECCOMP_PROFILE,
                                "forbidden %s %s"
                                        .formatted(
                                                Wording.counted("annotation", forbidden),
                                                String.join(", ", forbidden))));
    }

    private static boolean isSeccompAnnotationAllowed(String profile) {
        return profile.equals("runtime/default")
                || profile.equals("docker/default")
                || profile.startsWith("localhost/");
    }

    /// Seccomp may not be switched off.
    static Optional<Violation> seccomp(CheckedPod pod) {
        var setters = pod.setters(SECCOMP_TYPE, ProfileChecks::isUnconfined);
        return setters.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Violation(
                                SECCOMP_PROFILE,
                                setters
                                        + " must not set securityContext.seccompProfile.type to "
                                        + Wording.quoted(setters.values())));
    }

    /// Seccomp has to be switched on, for each container or for the pod.
    static Optional<Violation> requiredSeccomp(CheckedPod pod) {
        Optional<Violation> unconfined = seccomp(pod);
        List<String> containers = pod.containersWithout(SECCOMP_TYPE);
        if (unconfined.isPresent() || containers.isEmpty()) {
            return unconfined;
        }
        return Optional.of(
                new Violation(
                        SECCOMP_PROFILE,
                        "pod or "
                                + Wording.containers(containers)
                                + " must set securityContext.seccompProfile.type to"
                                + " \"RuntimeDefault\" or \"Localhost\""));
    }

    private static boolean isUnconfined(JsonNode type) {
        return !CONFINED.contains(type.asText(""));
    }
}

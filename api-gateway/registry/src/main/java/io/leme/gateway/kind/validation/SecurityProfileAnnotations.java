package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.status.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The annotations that named the seccomp and AppArmor profiles of a pod before its security
/// contexts had fields for them. Annotation and field must agree, because Pod Security and the node
/// may read different ones.
public final class SecurityProfileAnnotations {
    /// Followed by the name of a container.
    static final String APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/";

    private static final String POD_SECCOMP = "seccomp.security.alpha.kubernetes.io/pod";
    private static final String SECCOMP = "container.seccomp.security.alpha.kubernetes.io/";
    private static final String LOCALHOST = "localhost/";
    private static final String CONTEXT = "securityContext";
    private static final String APP_ARMOR_FIELD = "appArmorProfile";
    private static final String SECCOMP_FIELD = "seccompProfile";
    private static final String LOCAL_FIELD = "localhostProfile";
    private static final Map<String, String> APP_ARMOR_TYPES =
            Map.of("unconfined", "Unconfined", "runtime/default", "RuntimeDefault");
    private static final Map<String, String> SECCOMP_TYPES =
            Map.of(
                    "unconfined", "Unconfined",
                    "runtime/default", "RuntimeDefault",
                    "docker/default", "RuntimeDefault");

    private SecurityProfileAnnotations() {}

    /// Gives each container of a new pod the AppArmor profile of its annotation, unless it has one
    /// or the pod has the same.
    public static void copyToFields(ObjectNode pod) {
        JsonNode annotations = pod.at("/metadata/annotations");
        ValidatedField spec = new ValidatedField("spec", pod.path("spec"), List.of());
        if (annotations.isEmpty() || isForWindows(spec)) {
            return;
        }
        JsonNode ofPod = spec.at(CONTEXT).at(APP_ARMOR_FIELD).value();
        for (ValidatedField each : ContainerValidation.all(spec)) {
            String text = annotations.path(APP_ARMOR + each.at("name").text()).asText("");
            ObjectNode profile = profile(text, APP_ARMOR_TYPES);
            if (each.value() instanceof ObjectNode container
                    && !each.at(CONTEXT).at(APP_ARMOR_FIELD).isPresent()
                    && isValidAppArmor(profile)
                    && !profile.equals(ofPod)) {
                container.withObjectProperty(CONTEXT).set(APP_ARMOR_FIELD, profile);
            }
        }
    }

    private static boolean isValidAppArmor(ObjectNode profile) {
        List<FieldError> errors = new ArrayList<>();
        RuleTable.check("apparmor-profile", ValidatedField.root(profile, errors));
        return errors.isEmpty()
                && !profile.isEmpty()
                && !profile.path(LOCAL_FIELD).asText("-").isEmpty();
    }

    /// The field that says the same as an annotation; empty for an unknown text.
    private static ObjectNode profile(String text, Map<String, String> types) {
        ObjectNode profile = JsonNodeFactory.instance.objectNode();
        if (text.startsWith(LOCALHOST)) {
            profile.put("type", "Localhost").put(LOCAL_FIELD, text.substring(LOCALHOST.length()));
        } else if (types.containsKey(text)) {
            profile.put("type", types.get(text));
        }
        return profile;
    }

    /// Validates one annotation, if it names a profile.
    ///
    /// @param containers the names of all containers
    static void check(
            ValidatedField annotations, ValidatedField annotation, Set<String> containers) {
        String key = annotation.name();
        if (key.startsWith(APP_ARMOR)) {
            appArmor(annotation, containers);
        } else if (key.equals(POD_SECCOMP) || key.startsWith(SECCOMP)) {
            ValidatedField field = annotations.at(key);
            ObjectNode profile = profile(field.text(), SECCOMP_TYPES);
            if (profile.isEmpty()) {
                field.invalid("must be a valid seccomp profile");
            }
            RuleTable.check("relative-path", field.with(profile.path(LOCAL_FIELD)));
        }
    }

    private static void appArmor(ValidatedField annotation, Set<String> containers) {
        String container = annotation.name().substring(APP_ARMOR.length());
        if (!containers.contains(container)) {
            annotation.invalid(container, "container not found");
        }
        if (annotation.isNonEmpty() && profile(annotation.text(), APP_ARMOR_TYPES).isEmpty()) {
            annotation.invalid("invalid AppArmor profile name: " + annotation.value());
        }
    }

    /// Validates that the fields name the same profiles as the annotations.
    static void checkAgainstFields(JsonNode annotations, ValidatedField spec) {
        ValidatedField ofPod = spec.at(CONTEXT);
        match(ofPod.at(SECCOMP_FIELD), annotations.path(POD_SECCOMP), SECCOMP_TYPES, "seccomp");
        for (ValidatedField container : ContainerValidation.all(spec)) {
            String name = container.at("name").text();
            ValidatedField seccomp = container.at(CONTEXT).at(SECCOMP_FIELD);
            match(seccomp, annotations.path(SECCOMP + name), SECCOMP_TYPES, "seccomp");
            ValidatedField own = container.at(CONTEXT).at(APP_ARMOR_FIELD);
            ValidatedField effective =
                    own.isPresent() ? own : own.with(ofPod.at(APP_ARMOR_FIELD).value());
            if (!isForWindows(spec)) {
                match(effective, annotations.path(APP_ARMOR + name), APP_ARMOR_TYPES, "apparmor");
            }
        }
    }

    private static void match(
            ValidatedField field, JsonNode annotation, Map<String, String> types, String module) {
        if (!field.isPresent() || annotation.isMissingNode()) {
            return;
        }
        ObjectNode named = profile(annotation.asText(""), types);
        if (!named.path("type").equals(field.at("type").value())) {
            field.at("type").forbidden(module + " type in annotation and field must match");
        } else if (named.has(LOCAL_FIELD)
                && !named.path(LOCAL_FIELD).equals(field.at(LOCAL_FIELD).value())) {
            field.at(LOCAL_FIELD).forbidden(module + " profile in annotation and field must match");
        }
    }

    private static boolean isForWindows(ValidatedField spec) {
        return spec.at("os").at("name").text().equals("windows");
    }
}

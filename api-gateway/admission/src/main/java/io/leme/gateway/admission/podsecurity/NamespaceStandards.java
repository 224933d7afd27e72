package io.leme.gateway.admission.podsecurity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The standards of a namespace, from its labels and the configured defaults.
///
/// @param enforce violations are refused
/// @param audit violations are noted in the audit log
/// @param warn clients are warned of violations. Without a label it is at least the level that a
///   label enforces, so that the author of a workload learns that its pods will be refused.
/// @param errors invalid labels. In their place, the strictest level is enforced, and none is used
///   for audit and warnings.
record NamespaceStandards(
        SecurityStandard enforce,
        SecurityStandard audit,
        SecurityStandard warn,
        List<FieldError> errors) {
    static final String PREFIX = "pod-security.kubernetes.io/";

    static NamespaceStandards of(ObjectNode namespace, PodSecurityConfiguration defaults) {
        ObjectMeta meta = ObjectMeta.of(namespace);
        List<FieldError> errors = new ArrayList<>();
        SecurityStandard enforce =
                read(meta, "enforce", defaults.enforce(), SecurityLevel.RESTRICTED, errors);
        SecurityStandard audit =
                read(meta, "audit", defaults.audit(), SecurityLevel.PRIVILEGED, errors);
        SecurityStandard warn =
                read(meta, "warn", defaults.warn(), SecurityLevel.PRIVILEGED, errors);
        if (warnsOfWhatIsEnforced(meta) && enforce.level().compareTo(warn.level()) > 0) {
            boolean hasVersion = meta.label(PREFIX + "warn-version") != null;
            warn = hasVersion ? warn.withLevel(enforce.level()) : enforce;
        }
        return new NamespaceStandards(enforce, audit, warn, errors);
    }

    private static boolean warnsOfWhatIsEnforced(ObjectMeta meta) {
        String enforced = meta.label(PREFIX + "enforce");
        return enforced != null
                && SecurityLevel.parse(enforced).isPresent()
                && meta.label(PREFIX + "warn") == null;
    }

    boolean allowEverything() {
        return enforce.allowsEverything() && audit.allowsEverything() && warn.allowsEverything();
    }

    /// The warning for an exempt namespace; empty if its labels ask for nothing.
    Optional<String> ignored(ObjectMeta namespace, PodSecurityConfiguration defaults) {
        if (allowEverything()
                || (enforce.isEquivalentTo(defaults.enforce())
                        && audit.isEquivalentTo(defaults.audit())
                        && warn.isEquivalentTo(defaults.warn()))) {
            return Optional.empty();
        }
        String labelled =
                Stream.of(
                                Map.entry("enforce", enforce),
                                Map.entry("audit", audit),
                                Map.entry("warn", warn))
                        .filter(mode -> !mode.getValue().allowsEverything())
                        .filter(mode ->
                                namespace.label(PREFIX + mode.getKey()) != null
                                        || namespace.label(PREFIX + mode.getKey() + "-version")
                                                != null)
                        .map(mode -> mode.getKey() + "=" + mode.getValue())
                        .collect(Collectors.joining(", "));
        return Optional.of(
                "namespace %s is exempt from Pod Security, and the policy (%s) will be ignored"
                        .formatted(GoText.quoted(namespace.name()), labelled));
    }

    private static SecurityStandard read(
            ObjectMeta meta,
            String mode,
            SecurityStandard byDefault,
            SecurityLevel ifInvalid,
            List<FieldError> errors) {
        SecurityStandard standard = byDefault;
        String level = meta.label(PREFIX + mode);
        if (level != null) {
            Optional<SecurityLevel> known = SecurityLevel.parse(level);
            if (known.isEmpty()) {
                errors.add(invalid(mode, level, SecurityLevel.EXPECTED));
            }
            standard = standard.withLevel(known.orElse(ifInvalid));
        }
        String version = meta.label(PREFIX + mode + "-version");
        if (version != null) {
            Optional<Long> known = SecurityStandard.parseVersion(version);
            if (known.isEmpty()) {
                errors.add(invalid(mode + "-version", version, SecurityStandard.EXPECTED_VERSION));
            }
            standard = standard.withVersion(known.orElse(SecurityStandard.LATEST));
        }
        return standard;
    }

    private static FieldError invalid(String label, String value, String why) {
        return FieldError.invalid("metadata.labels[" + PREFIX + label + "]", value, why);
    }
}

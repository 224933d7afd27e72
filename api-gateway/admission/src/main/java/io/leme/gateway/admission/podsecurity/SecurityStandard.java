package io.leme.gateway.admission.podsecurity;

import io.leme.machinery.meta.release.KubernetesRelease;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The standard that the pods of a namespace must meet.
///
/// @param minor the checks are those of Kubernetes 1.MINOR, or of the newest version
public record SecurityStandard(SecurityLevel level, long minor) {
    public static final long LATEST = Long.MAX_VALUE;
    public static final String EXPECTED_VERSION = "must be \"latest\" or \"v1.x\"";
    static final SecurityStandard PRIVILEGED =
            new SecurityStandard(SecurityLevel.PRIVILEGED, LATEST);

    private static final Pattern VERSION = Pattern.compile("v1\\.(0|[1-9][0-9]*)");

    /// Reads `latest` or `v1.MINOR`.
    public static Optional<Long> parseVersion(String label) {
        if (label.equals("latest")) {
            return Optional.of(LATEST);
        }
        Matcher version = VERSION.matcher(label);
        if (!version.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Long.parseLong(version.group(1)));
        } catch (NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }

    boolean allowsEverything() {
        return level == SecurityLevel.PRIVILEGED;
    }

    /// Whether both have the same checks, by their level and version.
    boolean isEquivalentTo(SecurityStandard other) {
        return equals(other) || (allowsEverything() && other.allowsEverything());
    }

    /// The standard whose checks apply: a release knows none of later ones.
    SecurityStandard asOf(KubernetesRelease release) {
        return withVersion(Math.min(minor, release.minor()));
    }

    String version() {
        return minor == LATEST ? "latest" : "v1." + minor;
    }

    SecurityStandard withLevel(SecurityLevel other) {
        return new SecurityStandard(other, minor);
    }

    SecurityStandard withVersion(long other) {
        return new SecurityStandard(level, other);
    }

    /// Whether it may forbid pods that the other one allows. Versions are not compared: any may be
    /// stricter than another.
    boolean mayForbidMoreThan(SecurityStandard other) {
        return level != SecurityLevel.PRIVILEGED
                && (minor != other.minor || level.compareTo(other.level) > 0);
    }

    @Override
    public String toString() {
        return level + ":" + version();
    }
}

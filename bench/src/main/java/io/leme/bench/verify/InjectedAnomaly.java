package io.leme.bench.verify;

import java.util.List;
import java.util.Locale;

/// Whether the checks detected an error that was injected into a copy of a real history.
public record InjectedAnomaly(String name, boolean detected) {
    /// @param check the one that must detect it
    /// @param found by all checks in the altered history
    public static InjectedAnomaly of(
            Enum<?> anomaly, String check, List<GuaranteeViolation> found) {
        return new InjectedAnomaly(
                anomaly.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                found.stream().anyMatch(violation -> violation.check().equals(check)));
    }
}

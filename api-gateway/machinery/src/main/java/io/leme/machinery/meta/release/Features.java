package io.leme.machinery.meta.release;

import java.util.HashMap;
import java.util.Map;

/// The release that is served, and the feature gates that are on.
///
/// A line of a built-in table may begin, after its indentation, with conditions in brackets. It
/// counts only if all of them hold, and so does the block below a line that is not indented.
///
/// | Condition | Holds |
/// |---|---|
/// | `[1.37]` | from that release on |
/// | `[!1.37]` | before that release |
/// | `[HPAScaleToZero]` | while that gate is on |
/// | `[!HPAScaleToZero]` | while that gate is off |
/// | `[A\|B]` | if one of the two holds |
///
/// @param minCompatibilityMinor the oldest minor release to which the cluster can go back
/// @param gates whether it is on, for each gate of Kubernetes
public record Features(
        KubernetesRelease release, int minCompatibilityMinor, Map<String, Boolean> gates) {
    /// The newest release with its defaults.
    public static final Features STANDARD = of(KubernetesRelease.NEWEST);

    public Features {
        gates = Map.copyOf(gates);
    }

    /// A release with its defaults.
    public static Features of(KubernetesRelease release) {
        int compatible = release.minor() - 1;
        return new Features(release, compatible, new GateTable(release, compatible).defaults());
    }

    public boolean enabled(FeatureGate gate) {
        return enabled(gate.spelling());
    }

    /// @param gate as a table spells it
    /// @throws IllegalArgumentException if Kubernetes has no such gate
    public boolean enabled(String gate) {
        Boolean on = gates.get(gate);
        if (on == null) {
            throw new IllegalArgumentException("no such feature gate: " + gate);
        }
        return on;
    }

    public boolean isAtLeast(KubernetesRelease other) {
        return release.compareTo(other) >= 0;
    }

    /// The same with one gate set, whatever its lock and its dependencies.
    public Features with(FeatureGate gate, boolean on) {
        Map<String, Boolean> changed = new HashMap<>(gates);
        changed.put(gate.spelling(), on);
        return new Features(release, minCompatibilityMinor, changed);
    }

    /// The lines of a table whose conditions hold, without these conditions and without comments.
    ///
    /// @throws IllegalArgumentException for a condition that names no release and no gate
    public String select(String table) {
        var selected = new StringBuilder(table.length());
        boolean blockHolds = true;
        for (String line : table.lines().filter(each -> !each.startsWith("#")).toList()) {
            String rest = line.stripLeading();
            int indentation = line.length() - rest.length();
            boolean holds = true;
            while (rest.startsWith("[")) {
                int end = rest.indexOf(']');
                holds &= anyHolds(rest.substring(1, end));
                rest = rest.substring(end + 1).stripLeading();
            }
            if (indentation == 0) {
                blockHolds = holds;
            }
            if (holds && blockHolds) {
                selected.append(line, 0, indentation).append(rest).append('\n');
            }
        }
        return selected.toString();
    }

    private boolean anyHolds(String alternatives) {
        boolean any = false;
        for (String each : alternatives.split("\\|", -1)) {
            any |= each.startsWith("!") ? !holds(each.substring(1)) : holds(each);
        }
        return any;
    }

    private boolean holds(String condition) {
        return KubernetesRelease.parse(condition)
                .map(this::isAtLeast)
                .orElseGet(() -> enabled(condition));
    }
}

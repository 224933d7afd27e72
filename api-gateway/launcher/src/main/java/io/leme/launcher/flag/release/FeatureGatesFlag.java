package io.leme.launcher.flag.release;

import io.leme.common.syntax.GoBoolean;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.release.GateTable;
import io.leme.machinery.meta.release.KubernetesRelease;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Reads `--feature-gates`.
public final class FeatureGatesFlag {
    private static final String PREFIX = "kube:";

    /// The names that stand for all gates of a stage which are not named themselves.
    private static final Map<String, GateTable.Stage> WHOLE_STAGES =
            Map.of("AllAlpha", GateTable.Stage.ALPHA, "AllBeta", GateTable.Stage.BETA);

    private final KubernetesRelease release;
    private final int minCompatibilityMinor;
    private final GateTable table;

    public FeatureGatesFlag(KubernetesRelease release, int minCompatibilityMinor) {
        this.release = release;
        this.minCompatibilityMinor = minCompatibilityMinor;
        this.table = new GateTable(release, minCompatibilityMinor);
    }

    /// @param values each `NAME=BOOLEAN` or `kube:NAME=BOOLEAN`
    /// @param notices receives what the operator should know
    /// @throws IllegalArgumentException for what kube-apiserver refuses, and for a change that the
    ///   gateway lacks
    public Features parse(List<String> values, Consumer<String> notices) {
        Map<String, Boolean> given = pairs(values);
        Map<String, Boolean> gates = table.defaults();
        WHOLE_STAGES.forEach((name, stage) -> {
            Boolean on = given.remove(name);
            if (on != null) {
                table.all().stream()
                        .filter(gate -> gate.stage() == stage && !gate.removed())
                        .forEach(gate -> gates.put(gate.name(), on));
            }
        });
        given.forEach(this::requireSettable);
        gates.putAll(given);
        var features = new Features(release, minCompatibilityMinor, gates);
        requireDependencies(features);
        requireSupport(features, notices);
        return features;
    }

    private static Map<String, Boolean> pairs(List<String> values) {
        Map<String, Boolean> given = new TreeMap<>();
        Set<Boolean> prefixed = new HashSet<>();
        for (String value : values) {
            String pair = value.strip();
            prefixed.add(pair.startsWith(PREFIX));
            int colon = pair.indexOf(':');
            if (colon > 0 && !pair.startsWith(PREFIX)) {
                throw new IllegalArgumentException(
                        "component not registered: " + pair.substring(0, colon));
            }
            String[] parts = pair.substring(colon + 1).split("=", 2);
            String name = parts[0].strip();
            if (parts.length < 2) {
                throw new IllegalArgumentException("missing bool value for " + name);
            }
            given.put(
                    name,
                    GoBoolean.parse(parts[1].strip())
                            .orElseThrow(() ->
                                    new IllegalArgumentException(
                                            "invalid value of " + name + "=" + parts[1])));
        }
        if (prefixed.size() > 1) {
            throw new IllegalArgumentException(
                    "set kube feature gates with default empty prefix or kube: prefix"
                            + " consistently, do not mix use");
        }
        return given;
    }

    private void requireSettable(String name, boolean on) {
        GateTable.Gate gate =
                table.find(name)
                        .orElseThrow(() ->
                                new IllegalArgumentException("unrecognized feature gate: " + name));
        String refusal = "cannot set feature gate " + name + " to " + on + ", feature is ";
        if (gate.locked() && on != gate.onByDefault()) {
            throw new IllegalArgumentException(refusal + "locked to " + gate.onByDefault());
        }
        if (gate.stage() == GateTable.Stage.PRE_ALPHA) {
            throw new IllegalArgumentException(
                    refusal
                            + "PreAlpha at emulated version %s, min compatibility version 1.%d"
                                    .formatted(release, minCompatibilityMinor));
        }
    }

    private void requireDependencies(Features features) {
        for (GateTable.Gate gate : table.all()) {
            List<String> off =
                    gate.needs().stream().filter(each -> !features.enabled(each)).toList();
            if (features.enabled(gate.name()) && !off.isEmpty()) {
                throw new IllegalArgumentException(
                        "%s is enabled, but depends on features that are disabled: [%s]"
                                .formatted(gate.name(), String.join(" ", off)));
            }
        }
    }

    private void requireSupport(Features features, Consumer<String> notices) {
        Map<String, GateSupport> listed =
                GateSupport.load(new Features(release, minCompatibilityMinor, table.defaults()));
        Map<GateSupport, List<String>> changes = new EnumMap<>(GateSupport.class);
        for (GateTable.Gate gate : table.all()) {
            boolean on = features.enabled(gate.name());
            if (on != gate.onByDefault()) {
                GateSupport unlisted = gate.unread() ? GateSupport.NO_EFFECT : GateSupport.MISSING;
                changes.computeIfAbsent(
                                listed.getOrDefault(gate.name(), unlisted), _ -> new ArrayList<>())
                        .add(gate.name() + "=" + on);
            }
        }
        List<String> missing = changes.get(GateSupport.MISSING);
        if (missing != null) {
            throw new IllegalArgumentException(
                    "the gateway does not implement "
                            + String.join(", ", missing)
                            + ", which would change what is allowed or served");
        }
        List<String> idle = changes.get(GateSupport.NO_EFFECT);
        if (idle != null) {
            notices.accept(
                    "no effect on what an API server allows or serves: " + String.join(", ", idle));
        }
    }

    /// What the gateway does about a gate that is not at its default, from the table
    /// `gate-support.txt` beside this class.
    enum GateSupport {
        /// It behaves as kube-apiserver does.
        WORKS,
        /// The gate changes nothing that an API server allows or serves.
        NO_EFFECT,
        /// It would allow or serve something else than kube-apiserver.
        MISSING;

        /// @param features with all gates at their defaults
        /// @return for each gate that the table lists
        static Map<String, GateSupport> load(Features features) {
            Map<String, GateSupport> gates = new HashMap<>();
            GateSupport support = MISSING;
            for (String line :
                    features.select(BundledText.read(GateSupport.class, "gate-support.txt"))
                            .lines()
                            .toList()) {
                if (line.startsWith(" ")) {
                    for (String gate : line.strip().split(" ")) {
                        gates.put(gate, support);
                    }
                } else {
                    support = valueOf(line.replace('-', '_').toUpperCase(Locale.ROOT));
                }
            }
            return gates;
        }
    }
}

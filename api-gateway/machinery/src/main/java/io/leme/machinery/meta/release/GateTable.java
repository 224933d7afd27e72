package io.leme.machinery.meta.release;

import io.leme.machinery.meta.BundledText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The feature gates of kube-apiserver in one release, from the generated table `feature-gates.txt`
/// beside this class; its head explains the syntax.
public final class GateTable {
    /// The maturity of a feature.
    public enum Stage {
        /// A later release adds the gate.
        PRE_ALPHA,
        ALPHA,
        BETA,
        GA,
        DEPRECATED
    }

    /// A gate in one release.
    ///
    /// @param needs the gates that must be on for it to be on
    /// @param unread whether only other components than the API server read it
    /// @param removed whether the newest release no longer has it
    public record Gate(
            String name,
            Stage stage,
            boolean onByDefault,
            boolean locked,
            List<String> needs,
            boolean unread,
            boolean removed) {
        public Gate {
            needs = List.copyOf(needs);
        }
    }

    private static final String NEEDS = "needs=";

    private final Map<String, Gate> gates = new TreeMap<>();

    /// @param minCompatibilityMinor the oldest minor release to which the cluster can go back
    public GateTable(KubernetesRelease release, int minCompatibilityMinor) {
        for (String line : BundledText.read(GateTable.class, "feature-gates.txt").split("\n")) {
            if (!line.startsWith("#")) {
                Gate gate = parse(List.of(line.split(" ")), release, minCompatibilityMinor);
                gates.put(gate.name(), gate);
            }
        }
    }

    private static Gate parse(
            List<String> words, KubernetesRelease release, int minCompatibilityMinor) {
        List<String> state = List.of(Stage.PRE_ALPHA.name());
        List<String> needs = new ArrayList<>();
        for (String word : words) {
            if (word.startsWith(NEEDS)) {
                needs.add(word.substring(NEEDS.length()));
            } else if (word.startsWith("1.")) {
                int equals = word.indexOf('=');
                List<String> step = List.of(word.substring(equals + 1).split(","));
                int reached = step.contains("compatible") ? minCompatibilityMinor : release.minor();
                if (Integer.parseInt(word.substring("1.".length(), equals)) <= reached) {
                    state = step;
                }
            }
        }
        return new Gate(
                words.getFirst(),
                Stage.valueOf(state.getFirst().toUpperCase(Locale.ROOT)),
                state.contains("on"),
                state.contains("locked"),
                needs,
                words.contains("unread"),
                words.contains("removed"));
    }

    public Optional<Gate> find(String name) {
        return Optional.ofNullable(gates.get(name));
    }

    /// In the order of their names.
    public List<Gate> all() {
        return List.copyOf(gates.values());
    }

    /// Whether it is on by default, for each gate.
    public Map<String, Boolean> defaults() {
        Map<String, Boolean> defaults = new HashMap<>();
        for (Gate gate : gates.values()) {
            defaults.put(gate.name(), gate.onByDefault());
        }
        return defaults;
    }
}

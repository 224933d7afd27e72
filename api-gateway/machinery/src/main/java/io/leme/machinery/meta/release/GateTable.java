package io.leme.machinery.meta.release;

import io.leme.machinery.meta.BundledText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The feature gates of kube-apiserver with their history, from `feature-gates.txt` beside this
/// class.
final class GateTable {
    private final Map<String, List<String>> gates = new TreeMap<>();

    private GateTable() {}

    static GateTable load() {
        var table = new GateTable();
        for (String line :
                BundledText.read(GateTable.class, "feature-gates.txt").lines().toList()) {
            if (!line.startsWith("#")) {
                List<String> words = List.of(line.split(" "));
                table.gates.put(words.getFirst(), words.subList(1, words.size()));
            }
        }
        return table;
    }

    Map<String, Boolean> defaults(KubernetesRelease release, int minCompatibilityMinor) {
        Map<String, Boolean> defaults = new HashMap<>();
        gates.forEach((name, history) -> {
            boolean on = false;
            for (String step : history) {
                if (!step.startsWith("1.")) {
                    continue;
                }
                int minor = Integer.parseInt(step.substring(2, step.indexOf('=')));
                if (minor
                        <= (step.contains(",compatible")
                                ? minCompatibilityMinor
                                : release.minor())) {
                    on = step.contains(",on");
                }
            }
            defaults.put(name, on);
        });
        return defaults;
    }
}

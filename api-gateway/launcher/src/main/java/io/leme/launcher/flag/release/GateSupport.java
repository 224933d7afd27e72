package io.leme.launcher.flag.release;

import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.release.Features;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// What the gateway does about a gate that is not at its default, from the table `gate-support.txt`
/// beside this class.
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

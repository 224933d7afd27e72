package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.ReleaseSettings;
import io.leme.launcher.flag.release.FeatureGatesFlag;
import io.leme.launcher.flag.release.RuntimeConfigFlag;
import io.leme.launcher.flag.release.VersionFlag;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.release.KubernetesRelease;
import io.leme.machinery.meta.release.RuntimeConfig;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Reads the flags for the Kubernetes version and its features.
record ReleaseOptions(CommandLine line) {
    /// Kubernetes can go back by three releases at most.
    private static final int OLDEST_COMPATIBLE_MINOR = KubernetesRelease.NEWEST.minor() - 3;

    static ReleaseSettings settings(CommandLine line) {
        if (Stream.of(
                        "--emulated-version",
                        "--min-compatibility-version",
                        "--feature-gates",
                        "--runtime-config",
                        "--emulation-forward-compatible",
                        "--runtime-config-emulation-forward-compatible")
                .noneMatch(line::isGiven)) {
            return ReleaseSettings.STANDARD;
        }
        var options = new ReleaseOptions(line);
        Features features = options.features();
        var forward =
                new RuntimeConfigFlag.Forward(
                        options.isOnInEmulation("--emulation-forward-compatible", features),
                        options.isOnInEmulation(
                                "--runtime-config-emulation-forward-compatible", features));
        return new ReleaseSettings(
                features,
                options.read(
                        "--runtime-config",
                        given -> RuntimeConfigFlag.parse(given, features, forward),
                        RuntimeConfig.STANDARD));
    }

    private Features features() {
        int minor =
                minor(
                                "--emulated-version",
                                KubernetesRelease.OLDEST.minor(),
                                KubernetesRelease.NEWEST.minor())
                        .orElse(KubernetesRelease.NEWEST.minor());
        KubernetesRelease release = KubernetesRelease.parse("1." + minor).orElseThrow();
        int compatible =
                minor("--min-compatibility-version", OLDEST_COMPATIBLE_MINOR, minor)
                        .orElse(minor - 1);
        if (compatible == KubernetesRelease.V1_37.minor()) {
            line.problem(
                    "--min-compatibility-version: 1.37 would allow the CEL function includes,"
                            + " which the gateway lacks");
        }
        var gates = new FeatureGatesFlag(release, compatible);
        return read(
                "--feature-gates",
                given -> gates.parse(given, notice -> line.warn("--feature-gates: " + notice)),
                Features.of(release));
    }

    private Optional<Integer> minor(String option, int oldest, int newest) {
        return read(option, given -> VersionFlag.minor(given, oldest, newest), Optional.empty());
    }

    private boolean isOnInEmulation(String option, Features features) {
        boolean on = line.isOn(option);
        if (on && features.release() == KubernetesRelease.NEWEST) {
            line.problem(option + " needs an --emulated-version below " + KubernetesRelease.NEWEST);
        }
        return on;
    }

    /// @param invalid stands in for a value that is refused, so that the other options are checked
    ///   too
    private <T> T read(String option, Function<List<String>, T> parser, T invalid) {
        try {
            return parser.apply(line.list(option));
        } catch (IllegalArgumentException refused) {
            line.problem(option + ": " + refused.getMessage());
            return invalid;
        }
    }
}

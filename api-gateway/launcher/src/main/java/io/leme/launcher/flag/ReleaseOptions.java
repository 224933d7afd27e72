package io.leme.launcher.flag;

import io.leme.gateway.config.ReleaseSettings;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.launcher.flag.release.FeatureGatesFlag;
import io.leme.launcher.flag.release.RuntimeConfigFlag;
import io.leme.launcher.flag.release.VersionFlag;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.release.KubernetesRelease;
import io.leme.machinery.meta.release.RuntimeConfig;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The options about the release of Kubernetes and its features.
final class ReleaseOptions {
    /// Kubernetes can go back by three releases at most.
    private static final int OLDEST_COMPATIBLE_MINOR = KubernetesRelease.NEWEST.minor() - 3;

    private static final Option EMULATED =
            new Option(
                    "--emulated-version",
                    "VERSION",
                    "The release of Kubernetes to serve, from "
                            + KubernetesRelease.OLDEST
                            + " to "
                            + KubernetesRelease.NEWEST
                            + " (default: the newest).");
    private static final Option COMPATIBLE =
            new Option(
                    "--min-compatibility-version",
                    "VERSION",
                    "The oldest release to which the cluster can go back (default: the one"
                            + " before the served one).");
    private static final Option GATES =
            new Option(
                    "--feature-gates",
                    "NAME=BOOLEAN[,...]",
                    "Feature gates to change. A change that the gateway lacks stops the start.");
    private static final Option RUNTIME_CONFIG =
            new Option(
                    "--runtime-config",
                    "GROUP/VERSION[/RESOURCE]=BOOLEAN[,...]",
                    "Built-in APIs to switch off or on. Only stable versions can be on.");
    private static final Option FORWARD =
            Option.ofSwitch(
                    "--emulation-forward-compatible",
                    "false",
                    "In an emulated release, also serve the higher versions of the APIs that"
                            + " are on.");
    private static final Option NAMED_FORWARD =
            Option.ofSwitch(
                    "--runtime-config-emulation-forward-compatible",
                    "false",
                    "Stops the start if --runtime-config names a version that has more"
                            + " resources in a later release.");

    static final List<Option> ALL =
            List.of(EMULATED, COMPATIBLE, GATES, RUNTIME_CONFIG, FORWARD, NAMED_FORWARD);

    private final OptionValues values;
    private final List<String> problems;

    private ReleaseOptions(OptionValues values, List<String> problems) {
        this.values = values;
        this.problems = problems;
    }

    static ReleaseSettings settings(OptionValues values, FlagChecks checks, List<String> notices) {
        if (ALL.stream().noneMatch(values::isGiven)) {
            return ReleaseSettings.STANDARD;
        }
        var options = new ReleaseOptions(values, checks.problems());
        Features features = options.features(notices);
        var forward =
                new RuntimeConfigFlag.Forward(
                        options.isOnInEmulation(FORWARD, features),
                        options.isOnInEmulation(NAMED_FORWARD, features));
        return new ReleaseSettings(
                features,
                options.read(
                        RUNTIME_CONFIG,
                        given -> RuntimeConfigFlag.parse(given, features, forward),
                        RuntimeConfig.STANDARD));
    }

    private Features features(List<String> notices) {
        int minor =
                minor(EMULATED, KubernetesRelease.OLDEST.minor(), KubernetesRelease.NEWEST.minor())
                        .orElse(KubernetesRelease.NEWEST.minor());
        KubernetesRelease release = KubernetesRelease.parse("1." + minor).orElseThrow();
        int compatible = minor(COMPATIBLE, OLDEST_COMPATIBLE_MINOR, minor).orElse(minor - 1);
        if (compatible == KubernetesRelease.V1_37.minor()) {
            problems.add(
                    COMPATIBLE.name()
                            + ": 1.37 would allow the CEL function includes, which the"
                            + " gateway lacks");
        }
        var gates = new FeatureGatesFlag(release, compatible);
        return read(
                GATES,
                given -> gates.parse(given, notice -> notices.add(GATES.name() + ": " + notice)),
                Features.of(release));
    }

    private Optional<Integer> minor(Option option, int oldest, int newest) {
        return read(option, given -> VersionFlag.minor(given, oldest, newest), Optional.empty());
    }

    private boolean isOnInEmulation(Option option, Features features) {
        boolean on = values.isOn(option);
        if (on && features.release() == KubernetesRelease.NEWEST) {
            problems.add(
                    option.name()
                            + " needs an "
                            + EMULATED.name()
                            + " below "
                            + KubernetesRelease.NEWEST);
        }
        return on;
    }

    /// @param invalid stands in for a value that is refused, so that the other options are checked
    ///   too
    private <T> T read(Option option, Function<List<String>, T> parser, T invalid) {
        try {
            return parser.apply(values.list(option));
        } catch (IllegalArgumentException refused) {
            problems.add(option.name() + ": " + refused.getMessage());
            return invalid;
        }
    }
}

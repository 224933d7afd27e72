package io.leme.launcher.flag;

import io.leme.gateway.config.Activity;
import io.leme.gateway.config.BuiltInController;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The options that `leme up` and `leme gateway` share.
final class ServingOptions {
    private static final Option LISTEN =
            new Option("--listen", "HOST", "127.0.0.1", "Address to listen on; 0.0.0.0 for all.");
    private static final Option TOKENS =
            new Option(
                    "--token-auth-file",
                    "FILE",
                    "Bearer tokens, one per line: token,user,uid,\"group1,group2\".");
    private static final Option CONTROLLERS =
            new Option(
                    "--controllers",
                    "NAME[,NAME...]",
                    "*",
                    "Built-in controllers to run, as kube-controller-manager names them; * is all,"
                            + " -NAME is without that one.");

    private static final Option READ_ONLY =
            Option.ofSwitch(
                    "--read-only", "false", "Refuse all writes, and change nothing in the store.");

    /// Those that `leme gateway` has too.
    static final List<Option> CALLERS_AND_CONTROLLERS = List.of(TOKENS, CONTROLLERS, READ_ONLY);

    static final List<Option> ALL = List.of(LISTEN, TOKENS, CONTROLLERS, READ_ONLY);

    private ServingOptions() {}

    static String host(OptionValues values) {
        return values.text(LISTEN);
    }

    static Optional<Path> tokens(OptionValues values, FlagChecks checks) {
        return checks.file(TOKENS.name(), values.path(TOKENS));
    }

    /// @param upkeep that applies unless `--controllers` or `--read-only` is given
    static Activity activity(
            OptionValues values, FlagChecks checks, Activity.Upkeep upkeep, boolean callsServers) {
        boolean chosen = values.isGiven(CONTROLLERS);
        if (!values.isOn(READ_ONLY)) {
            return new Activity(true, chosen ? Activity.Upkeep.ALWAYS : upkeep, callsServers);
        }
        if (chosen) {
            checks.problems()
                    .add(READ_ONLY.name() + " and " + CONTROLLERS.name() + " exclude each other");
        }
        return new Activity(false, Activity.Upkeep.NONE, callsServers);
    }

    static Set<BuiltInController> controllers(OptionValues values, FlagChecks checks) {
        return BuiltInController.parse(values.list(CONTROLLERS), checks.problems());
    }
}

package io.leme.launcher.flag;

import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionHelpText;
import io.leme.launcher.flag.option.OptionValues;
import java.util.List;

/// The options of `leme env`.
final class EnvOptions {
    private static final Option DATA_DIR =
            new Option(
                    "--data-dir",
                    "DIR",
                    "The data directory of `leme up` (default: ./"
                            + UpOptions.DEFAULT_DATA_DIRECTORY
                            + ").");

    static final List<Option> ALL = List.of(DATA_DIR);

    private EnvOptions() {}

    static String help() {
        return OptionHelpText.of(
                "leme env [OPTION]...",
                """
                Prints the shell settings that reach a running `leme up`. Use it as
                  eval "$(leme env)"
                It sets KUBECONFIG for kubectl, ETCDCTL_* for etcdctl, and two variables for
                  curl -K "$LEME_CURL" "$LEME_URL/version"
                """,
                ALL);
    }

    static EnvSettings settings(OptionValues values) {
        return new EnvSettings(UpDataDirectory.at(values.path(DATA_DIR)));
    }
}

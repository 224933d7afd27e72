package io.leme.launcher.flag;

import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionHelpText;
import io.leme.launcher.flag.option.OptionValues;
import java.util.ArrayList;
import java.util.List;

/// The settings of `leme env`.
///
/// @param data directory of the `leme up` that the shell settings are for
public record EnvSettings(UpDataDirectory data) {
    /// The request of a command line.
    public sealed interface Request {
        /// Run with these settings.
        record Start(EnvSettings settings) implements Request {}

        /// Print this text and exit.
        record Print(String text) implements Request {}
    }

    /// Parses a command line.
    ///
    /// @throws ConfigException with all problems
    public static Request parse(List<String> arguments) {
        List<String> problems = new ArrayList<>();
        OptionValues values = OptionValues.parse(EnvOptions.ALL, arguments, problems);
        if (values.isHelp()) {
            return new Request.Print(EnvOptions.help());
        }
        if (!problems.isEmpty()) {
            throw new CommandLineException(problems);
        }
        return new Request.Start(EnvOptions.settings(values));
    }

    /// The options of `leme env`.
    static final class EnvOptions {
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
}

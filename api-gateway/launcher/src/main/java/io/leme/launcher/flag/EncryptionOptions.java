package io.leme.launcher.flag;

import io.leme.gateway.config.EncryptionSettings;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The options of `leme gateway` about encryption at rest.
final class EncryptionOptions {
    private static final Option FILE =
            new Option(
                    "--encryption-provider-config",
                    "FILE",
                    "An EncryptionConfiguration: which resources are encrypted, and"
                            + " with which keys.");
    private static final Option RELOAD =
            Option.ofSwitch(
                    "--encryption-provider-config-automatic-reload",
                    "false",
                    "Whether a change of that file takes effect without a restart.");

    static final List<Option> ALL = List.of(FILE, RELOAD);

    private EncryptionOptions() {}

    static EncryptionSettings settings(
            OptionValues values, FlagChecks checks, List<String> notices) {
        Optional<Path> file = checks.file(FILE.name(), values.path(FILE));
        boolean reloads = values.isOn(RELOAD);
        if (reloads && file.isEmpty()) {
            checks.problems().add(RELOAD.name() + " must be set with " + FILE.name());
        }
        return new EncryptionSettings(file, reloads);
    }
}

package io.leme.launcher.flag;

import io.leme.gateway.config.EncryptionSettings;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.util.List;

/// The options of `leme gateway` about encryption at rest.
final class EncryptionOptions {
    static final List<Option> ALL = List.of();

    private EncryptionOptions() {}

    static EncryptionSettings settings(
            OptionValues values, FlagChecks checks, List<String> notices) {
        return EncryptionSettings.NONE;
    }
}

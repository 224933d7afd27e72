package io.leme.launcher.flag;

import io.leme.gateway.config.AuditSettings;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.util.List;

/// The options of `leme gateway` about audit.
final class AuditOptions {
    static final List<Option> ALL = List.of();

    private AuditOptions() {}

    static AuditSettings settings(OptionValues values, FlagChecks checks, List<String> notices) {
        return AuditSettings.NONE;
    }
}

package io.leme.launcher.flag;

import io.leme.gateway.config.ReleaseSettings;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.util.List;

/// The options of `leme gateway` about the release of Kubernetes and its features.
final class ReleaseOptions {
    static final List<Option> ALL = List.of();

    private ReleaseOptions() {}

    static ReleaseSettings settings(OptionValues values, FlagChecks checks, List<String> notices) {
        return ReleaseSettings.STANDARD;
    }
}

package io.leme.launcher.flag;

import io.leme.gateway.config.ServingSettings;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.util.List;

/// The options of `leme gateway` about its connections and the requests on them.
final class RequestOptions {
    static final List<Option> ALL = List.of();

    private RequestOptions() {}

    static ServingSettings settings(OptionValues values, FlagChecks checks, List<String> notices) {
        return ServingSettings.STANDARD;
    }
}

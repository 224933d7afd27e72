package io.leme.launcher.flag;

import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.util.List;

/// The options of `leme gateway` about admission.
final class AdmissionOptions {
    private static final Option ENABLED =
            new Option(
                    "--enable-admission-plugins",
                    "NAME[,NAME...]",
                    "Admission plugins to switch on besides those that are on by default.");
    private static final Option DISABLED =
            new Option(
                    "--disable-admission-plugins",
                    "NAME[,NAME...]",
                    "Admission plugins to switch off.");
    private static final Option PRIVILEGED =
            Option.ofSwitch("--allow-privileged", "true", "Whether containers may be privileged.");

    static final List<Option> ALL = List.of(ENABLED, DISABLED, PRIVILEGED);

    private AdmissionOptions() {}

    static AdmissionSettings settings(
            OptionValues values, FlagChecks checks, List<String> notices) {
        return new AdmissionSettings(
                BuiltInPlugin.parse(
                        values.list(ENABLED), values.list(DISABLED), checks.problems(), notices),
                values.isOn(PRIVILEGED));
    }
}

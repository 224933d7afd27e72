package io.leme.launcher.flag;

import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.launcher.flag.option.FlagChecks;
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

    private static final Option FILE =
            new Option(
                    "--admission-control-config-file",
                    "FILE",
                    "An AdmissionConfiguration with the settings of admission plugins.");
    private static final Option NOT_READY = toleration("not-ready", "not ready");
    private static final Option UNREACHABLE = toleration("unreachable", "unreachable");

    static final List<Option> ALL =
            List.of(ENABLED, DISABLED, FILE, PRIVILEGED, NOT_READY, UNREACHABLE);

    private AdmissionOptions() {}

    private static Option toleration(String taint, String state) {
        return new Option(
                "--default-" + taint + "-toleration-seconds",
                "SECONDS",
                Long.toString(AdmissionSettings.TOLERATION_SECONDS),
                "How long pods stay by default on a node that is " + state + ".");
    }

    static AdmissionSettings settings(
            OptionValues values, FlagChecks checks, List<String> notices) {
        return new AdmissionSettings(
                BuiltInPlugin.parse(
                        values.list(ENABLED), values.list(DISABLED), checks.problems(), notices),
                values.isOn(PRIVILEGED),
                checks.file(FILE.name(), values.path(FILE)),
                values.number(NOT_READY),
                values.number(UNREACHABLE));
    }
}

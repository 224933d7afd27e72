package io.leme.launcher.machine;

import io.leme.launcher.machine.MachinesReport.Finding;
import io.leme.launcher.machine.MachinesReport.Kind;
import java.util.ArrayList;
import java.util.List;

/// Turns the [MachineFacts] of a cluster into problems for `leme status`.
final class SharedFindings {
    private SharedFindings() {}

    /// @param complete whether all machines have reported
    static List<Finding> of(List<MachineFacts> machines, boolean complete, boolean rotating) {
        List<Finding> found = new ArrayList<>();
        for (MachineFacts machine : machines) {
            MachineFacts.Settings settings = machine.settings();
            // A machine that has joined follows the flags of another one, while that states them.
            List<String> forgotten =
                    settings.remembered().stream()
                            .filter(flag ->
                                    !settings.joined()
                                            || (complete
                                                    && machines.stream()
                                                            .noneMatch(each ->
                                                                    each.settings()
                                                                            .stated()
                                                                            .contains(flag))))
                            .toList();
            found.addAll(remembered(machine.name(), forgotten));
            addSettings(machine.name(), settings, found);
            if (!machine.encryption().fault().isEmpty()) {
                found.add(
                        new Finding(
                                Kind.ENCRYPTION_KEYS,
                                machine.name()
                                        + " is not ready, because "
                                        + machine.encryption().fault()
                                        + ".",
                                "Give all machines the newest encryption keys."));
            }
        }
        if (rotating) {
            found.add(
                    new Finding(
                            Kind.ENCRYPTION_KEYS,
                            "The encryption key is being rotated.",
                            "If 'leme encryption rotate' has ended, run it again."));
        }
        return found;
    }

    /// A generated encryption key stays in use without its flag.
    static List<Finding> remembered(String name, List<String> flags) {
        List<String> named =
                flags.stream().filter(flag -> !flag.equals("--encrypt-secrets")).toList();
        if (named.isEmpty()) {
            return List.of();
        }
        return List.of(
                new Finding(
                        Kind.REMEMBERED_FLAG,
                        "%s has %s only because it remembers an earlier start."
                                .formatted(name, String.join(", ", named)),
                        "End a flag with 'leme settings unset NAME', or keep all with 'leme"
                                + " settings set'. Or state them to 'leme up' again; with --config"
                                + " it remembers none."));
    }

    private static void addSettings(
            String name, MachineFacts.Settings settings, List<Finding> found) {
        if (!settings.refusal().isEmpty()) {
            found.add(
                    new Finding(
                            Kind.DIFFERENT_SETTINGS,
                            name + " can't use the cluster's settings: " + settings.refusal() + ".",
                            "Mend that on its machine, or change them with 'leme settings'."));
        }
        if (!settings.pending().isEmpty()) {
            found.add(
                    new Finding(
                            Kind.RESTART_NEEDED,
                            "%s has not loaded the current %s."
                                    .formatted(name, String.join(", ", settings.pending())),
                            "Restart 'leme up' there, on one machine at a time. If you have edited"
                                    + " a file, first check that it is valid."));
        }
        if (!settings.overridden().isEmpty()) {
            found.add(
                    new Finding(
                            Kind.OVERRIDDEN_FLAG,
                            "The cluster's settings override what %s was given for %s."
                                    .formatted(name, String.join(", ", settings.overridden())),
                            "Publish that with 'leme settings set' or 'leme settings apply', or"
                                    + " restart it without."));
        }
    }
}

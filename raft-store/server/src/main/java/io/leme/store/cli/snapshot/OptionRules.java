package io.leme.store.cli.snapshot;

import io.leme.store.config.InvalidSettingsException;
import picocli.CommandLine.Model.CommandSpec;

/// Refuses options that would have no effect, or that contradict each other.
record OptionRules(CommandSpec command) {
    /// Refuses each of `options` without `needed`.
    void need(String needed, String... options) {
        for (String option : options) {
            if (has(option) && !has(needed)) {
                throw new InvalidSettingsException(option + " needs " + needed);
            }
        }
    }

    /// Refuses each of `others` together with `option`.
    void exclude(String option, String... others) {
        for (String other : others) {
            if (has(option) && has(other)) {
                throw new InvalidSettingsException(
                        option + " and " + other + " exclude each other");
            }
        }
    }

    private boolean has(String option) {
        return command.commandLine().getParseResult().hasMatchedOption(option);
    }
}

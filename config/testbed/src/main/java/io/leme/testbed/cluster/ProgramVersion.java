package io.leme.testbed.cluster;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the version of a server binary from its `--version` output.
final class ProgramVersion {
    private static final Pattern VERSION = Pattern.compile("Version: *(\\S+)");

    private ProgramVersion() {}

    /// The version after a blank; empty if the command has several words or prints no version.
    static String of(List<String> command) {
        String text =
                command.size() == 1 ? SystemCommand.output(command.getFirst(), "--version") : "";
        Matcher version = VERSION.matcher(text);
        return version.find() ? " " + version.group(1) : "";
    }
}

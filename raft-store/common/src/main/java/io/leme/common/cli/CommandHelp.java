package io.leme.common.cli;

import java.util.List;
import java.util.Objects;

/// Formats the output of `help`, `--help` and `--help-all`.
final class CommandHelp {
    private static final int WIDTH = 80;
    private static final int COMMAND_COLUMN = 16;
    private static final int FLAG_COLUMN = 30;

    private final StringBuilder text = new StringBuilder();
    private final String program;
    private final CommandSpec command;
    private final boolean all;

    private CommandHelp(String program, CommandSpec command, boolean all) {
        this.program = program;
        this.command = command;
        this.all = all;
    }

    /// @param program `leme` or `kubectl leme`
    static String text(String program, CommandSpec command, boolean all) {
        var help = new CommandHelp(program, command, all);
        help.introduction();
        help.flags();
        return help.text.toString();
    }

    static String overview(CommandTree tree, boolean all) {
        var help = new CommandHelp(tree.program(), tree.root(), all);
        help.tasks(tree.tasks());
        return help.text.toString();
    }

    static String version() {
        String packaged = CommandHelp.class.getPackage().getImplementationVersion();
        return "leme "
                + System.getProperty("leme.version", Objects.toString(packaged, "unknown"))
                + "\n";
    }

    /// The short form fits a terminal of 24 lines.
    private void tasks(List<CommandTree.Task> tasks) {
        line("Usage: " + program + " COMMAND [flags]");
        line(command.summary());
        for (CommandTree.Task task : tasks) {
            List<CommandSpec> listed =
                    task.commands().stream().filter(CommandSpec::isListed).toList();
            if (!all && task.isMinor()) {
                line(
                        task.title()
                                + ": "
                                + String.join(
                                        ", ", listed.stream().map(CommandSpec::word).toList()));
            } else {
                commands(task.title(), listed);
            }
        }
        if (all) {
            line("");
            command.description().forEach(this::line);
        } else {
            line("See '%s help COMMAND' and '%1$s --help-all'.".formatted(program));
        }
    }

    private void introduction() {
        String subcommand = command.flags().isEmpty() ? " COMMAND" : " [COMMAND]";
        line(
                "Usage: %s %s%s [flags]"
                        .formatted(
                                program,
                                command.usage(),
                                command.subcommands().isEmpty() ? "" : subcommand));
        line(command.summary().isEmpty() ? "" : "\n" + command.summary() + ".");
        command.description().forEach(this::line);
        if (!command.examples().isEmpty()) {
            line("\nExamples:");
            command.examples().forEach(each -> line("  " + each.replaceFirst("^leme", program)));
        }
        commands("\nCommands", command.visibleSubcommands());
    }

    private void commands(String title, List<CommandSpec> commands) {
        if (!commands.isEmpty()) {
            line(title + ":");
            commands.forEach(each -> row(each.word(), COMMAND_COLUMN, each.summary()));
        }
    }

    private void flags() {
        List<FlagSpec> flags = command.visibleFlags();
        List<FlagSpec> common =
                flags.stream()
                        .filter(flag -> flag.visibility() == FlagSpec.Visibility.COMMON)
                        .toList();
        List<FlagSpec> shown = all || common.isEmpty() ? flags : common;
        String section = "";
        for (FlagSpec flag : shown) {
            String heading = all ? flag.section() : "Flags";
            if (!heading.equals(section)) {
                section = heading;
                line("\n" + heading + ":");
            }
            String standard =
                    flag.defaultValue().isEmpty() ? "" : " Default: " + flag.defaultValue();
            row(flag.usage(), FLAG_COLUMN, flag.help() + standard);
        }
        if (shown.size() < flags.size()) {
            line(
                    "\n'%s %s --help-all' lists all %d flags."
                            .formatted(program, command.name(), flags.size()));
        }
    }

    /// Wraps `help` in a column, which begins beside `name` if there is room.
    private void row(String name, int column, String help) {
        var row = new StringBuilder("  " + name + " ");
        boolean full = row.length() >= column;
        for (String word : help.split(" +")) {
            if (full || row.length() + 1 + word.length() > WIDTH) {
                line(row.toString().stripTrailing());
                row.setLength(0);
                full = false;
            }
            row.repeat(' ', Math.max(1, Math.min(column, WIDTH - word.length()) - row.length()))
                    .append(word);
        }
        line(row.toString());
    }

    private void line(String line) {
        text.append(line).append('\n');
    }
}

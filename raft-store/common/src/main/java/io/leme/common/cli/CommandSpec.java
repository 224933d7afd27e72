package io.leme.common.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A node of the command tree. Its declaration is parsed only when the command is used:
///
/// ```
/// Lines of description, which help prints as they are.
/// $ leme get pods --at 14:05
/// # A heading for the following flags
/// * -o --output --old-name text|json = text  Help follows two spaces, and may
///     continue on lines that are indented by four.
/// --no-headers  A switch has no value.
/// ```
///
/// `$` marks an example, `*` a flag that `--help` lists, and `!` a hidden flag. Names after the
/// first long one are hidden aliases, and the default follows ` = `.
///
/// @param usage the full name in lower case, then operands such as `FILE`, `[FILE]` or `[NAME...]`.
///   With `[-FLAG...]`, unknown flags are operands too.
/// @param summary empty for a hidden command
public record CommandSpec(
        String usage, String summary, String declaration, List<CommandSpec> subcommands) {
    public CommandSpec(
            String usage, String summary, String declaration, CommandSpec... subcommands) {
        this(usage, summary, declaration, List.of(subcommands));
    }

    /// Such as `snapshot save`; empty for the root.
    public String name() {
        List<String> words = new ArrayList<>(List.of(usage.split(" ")));
        words.removeAll(operands());
        return String.join(" ", words);
    }

    /// The last word of the name.
    String word() {
        return name().substring(name().lastIndexOf(' ') + 1);
    }

    List<String> operands() {
        return Stream.of(usage.split(" "))
                .dropWhile(word -> word.isEmpty() || Character.isLowerCase(word.charAt(0)))
                .toList();
    }

    public List<FlagSpec> flags() {
        List<FlagSpec> flags = new ArrayList<>();
        String section = "Flags";
        for (String line : lines()) {
            if (line.startsWith("# ")) {
                section = line.substring(2);
            } else if (declaresFlag(line)) {
                flags.add(FlagSpec.parse(line, section));
            }
        }
        return flags;
    }

    public List<FlagSpec> visibleFlags() {
        return flags().stream()
                .filter(flag -> flag.visibility() != FlagSpec.Visibility.HIDDEN)
                .toList();
    }

    boolean isListed() {
        return !summary.isEmpty();
    }

    List<CommandSpec> visibleSubcommands() {
        return subcommands.stream().filter(CommandSpec::isListed).toList();
    }

    /// This command and all visible commands below it.
    public Stream<CommandSpec> tree() {
        return Stream.concat(
                Stream.of(this), visibleSubcommands().stream().flatMap(CommandSpec::tree));
    }

    List<String> description() {
        return Stream.of(lines())
                .filter(line -> !line.matches("([$#] .*)?") && !declaresFlag(line))
                .toList();
    }

    public List<String> examples() {
        return Stream.of(lines())
                .filter(line -> line.startsWith("$ "))
                .map(line -> line.substring(2))
                .toList();
    }

    private String[] lines() {
        return declaration.replace("\n ", " ").split("\n");
    }

    private static boolean declaresFlag(String line) {
        return line.startsWith("-") || line.startsWith("* -") || line.startsWith("! -");
    }
}

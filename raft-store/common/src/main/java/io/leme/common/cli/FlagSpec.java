package io.leme.common.cli;

import java.util.List;

/// A flag of a command.
///
/// @param name the canonical name, with its dashes
/// @param names all accepted names; those after the canonical one are hidden aliases
/// @param valueName the placeholder in help; empty for a switch
/// @param defaultValue empty for none
/// @param section the heading in `--help-all`
public record FlagSpec(
        String name,
        List<String> names,
        String valueName,
        String defaultValue,
        String help,
        String section,
        Visibility visibility) {
    /// Whether a flag is listed by `--help`, only by `--help-all`, or never.
    public enum Visibility {
        COMMON,
        RARE,
        HIDDEN
    }

    /// A flag that is accepted for compatibility only.
    public static FlagSpec hidden(String name, boolean isSwitch) {
        return new FlagSpec(
                name, List.of(name), isSwitch ? "" : "VALUE", "", "", "", Visibility.HIDDEN);
    }

    /// Parses a declaration in the syntax of [CommandSpec].
    static FlagSpec parse(String declaration, String section) {
        Visibility visibility =
                switch (declaration.charAt(0)) {
                    case '*' -> Visibility.COMMON;
                    case '!' -> Visibility.HIDDEN;
                    default -> Visibility.RARE;
                };
        int gap = declaration.indexOf("  ");
        String head = declaration.substring(declaration.indexOf('-'), gap);
        int equals = head.indexOf(" = ");
        List<String> words = List.of((equals < 0 ? head : head.substring(0, equals)).split(" "));
        boolean isSwitch = words.getLast().startsWith("-");
        List<String> names = isSwitch ? words : words.subList(0, words.size() - 1);
        String name = names.get(names.size() == 1 || head.startsWith("--") ? 0 : 1);
        String standard = equals < 0 ? "" : head.substring(equals + 3);
        String help = declaration.substring(gap).strip().replace("    ", " ");
        return new FlagSpec(
                name, names, isSwitch ? "" : words.getLast(), standard, help, section, visibility);
    }

    /// A switch takes a value only after `=`, never from the next word.
    public boolean isSwitch() {
        return valueName.isEmpty();
    }

    /// Returns a line from which [#parse] reads this flag. The line lacks the `*` that would list
    /// the flag in the short help.
    public String declaration() {
        return (String.join(" ", names) + " " + valueName).strip()
                + (defaultValue.isEmpty() ? "" : " = " + defaultValue)
                + "  "
                + help;
    }

    /// Such as `-o, --output text|json`.
    public String usage() {
        return (String.join(", ", names.subList(0, names.indexOf(name) + 1)) + " " + valueName)
                .strip();
    }
}

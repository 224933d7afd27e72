package io.leme.common.cli;

import java.io.File;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Splits a command line into subcommands, flags and operands. It accepts the syntax of both Go's
/// `flag` (`-name value`) and `pflag` (`--name=value`, `-Ay`, `-ojson`, flags after operands).
final class ArgumentParser {
    private static final List<FlagSpec> HELP =
            List.of(FlagSpec.parse("! -h --help --h  ", ""), FlagSpec.hidden("--help-all", true));

    /// As in etcd and kube-apiserver, these take any word as a value. The others refuse one of
    /// their flags, so that an empty shell variable can't make a flag consume `--dry-run`.
    private static final Set<String> SERVERS = Set.of("up", "store", "gateway");

    /// The flags of the command, by all their names.
    final Map<String, FlagSpec> flags = new HashMap<>();

    /// The values of the given flags, by canonical name.
    final Map<String, List<String>> values = new LinkedHashMap<>();

    final Map<String, String> typedNames = new HashMap<>();
    final List<String> operands = new ArrayList<>();
    final List<String> problems = new ArrayList<>();
    CommandSpec command;
    boolean unknownCommand;

    private final Deque<String> words;
    private final Function<String, Optional<FlagSpec>> undeclared;

    ArgumentParser(
            CommandSpec command,
            List<String> words,
            Function<String, Optional<FlagSpec>> undeclared) {
        this.command = command;
        this.words = new ArrayDeque<>(words);
        this.undeclared = undeclared;
    }

    void parse() {
        enter(command);
        boolean flagsEnded = false;
        while (!words.isEmpty() && !unknownCommand) {
            String typed = words.remove();
            String word = flagsEnded || isValue(typed) ? typed : withoutCarriageReturn(typed);
            if (word.isEmpty() && !typed.isEmpty()) {
                continue;
            }
            if (flagsEnded || !word.startsWith("-") || word.equals("-")) {
                if (command.subcommands().isEmpty()) {
                    readOperand(word);
                } else {
                    readSubcommand(word);
                }
            } else if (word.equals("--")) {
                flagsEnded = !command.operands().isEmpty();
            } else {
                readFlag(word);
            }
        }
        command.operands().stream()
                .skip(operands.size())
                .filter(name -> !name.startsWith("["))
                .forEach(name -> problems.add(name + " is required"));
        if (problems.isEmpty() && !command.subcommands().isEmpty() && command.flags().isEmpty()) {
            problems.add("a command is required: " + String.join(", ", subcommandWords()));
        }
    }

    /// Whether a word is the value of a key, of which every character counts.
    private boolean isValue(String word) {
        return !word.startsWith("-") && command.operands().indexOf("[VALUE]") == operands.size();
    }

    /// A script with CRLF ends the last word of each line with a carriage return. It stays in the
    /// name of a file that exists, because such a script may have created a data directory.
    private static String withoutCarriageReturn(String word) {
        String value = word.startsWith("-") ? word.substring(word.indexOf('=') + 1) : word;
        return word.endsWith("\r") && !new File(value).exists()
                ? word.substring(0, word.length() - 1)
                : word;
    }

    private void enter(CommandSpec next) {
        command = next;
        flags.clear();
        HELP.forEach(this::declare);
        next.flags().forEach(this::declare);
    }

    private void declare(FlagSpec flag) {
        for (String name : flag.names()) {
            flags.put(name, flag);
        }
    }

    private Optional<FlagSpec> find(String name) {
        return flags.containsKey(name) || passesFlagsOn()
                ? Optional.ofNullable(flags.get(name))
                : undeclared.apply(name);
    }

    private boolean passesFlagsOn() {
        return command.usage().contains("[-FLAG...]");
    }

    private void readSubcommand(String word) {
        for (CommandSpec each : command.subcommands()) {
            if (each.word().equals(word)) {
                enter(each);
                return;
            }
        }
        unknownCommand = true;
        String name = (command.name() + " " + word).strip();
        problems.add("there is no command '" + name + "'" + suggestion(word, subcommandWords()));
    }

    private List<String> subcommandWords() {
        return command.visibleSubcommands().stream().map(CommandSpec::word).toList();
    }

    private void readOperand(String word) {
        if (operands.size() < command.operands().size() || command.usage().contains("...")) {
            operands.add(word);
        } else {
            problems.add("'" + word + "' is not a valid flag");
        }
    }

    private void readFlag(String word) {
        String[] parts = word.split("=", 2);
        String name = word.startsWith("--") ? parts[0] : "-" + parts[0];
        Optional<FlagSpec> flag = find(name);
        if (flag.isPresent()) {
            readValue(flag.get(), name, word.substring(parts[0].length()));
        } else if (hasOnlyShortFlags(parts[0])) {
            readShortFlags(word);
        } else if (passesFlagsOn()) {
            operands.add(word);
        } else {
            List<String> known =
                    Stream.concat(command.visibleFlags().stream(), HELP.stream())
                            .map(FlagSpec::name)
                            .toList();
            problems.add(
                    "unknown flag "
                            + (parts[0].length() == 2 ? parts[0] : name)
                            + suggestion(name, known));
            // The next word is probably its value, and not a second mistake.
            if (parts.length == 1
                    && command.operands().isEmpty()
                    && !words.isEmpty()
                    && !words.element().startsWith("-")) {
                words.remove();
            }
        }
    }

    /// Checked before any is read, so that a mistyped `-heartbeat-interval` is not taken for `-h`.
    private boolean hasOnlyShortFlags(String word) {
        return word.length() > 1
                && find(word.substring(0, 2))
                        .filter(flag ->
                                !flag.isSwitch()
                                        || word.length() == 2
                                        || hasOnlyShortFlags("-" + word.substring(2)))
                        .isPresent();
    }

    private void readShortFlags(String word) {
        String name = word.substring(0, 2);
        String rest = word.substring(2);
        FlagSpec flag = find(name).orElseThrow();
        if (rest.isEmpty() || rest.startsWith("=")) {
            readValue(flag, name, rest);
        } else if (flag.isSwitch()) {
            readValue(flag, name, "");
            readShortFlags("-" + rest);
        } else {
            readValue(flag, name, "=" + rest);
        }
    }

    /// @param attached `=VALUE`, or empty
    private void readValue(FlagSpec flag, String typedName, String attached) {
        String value;
        if (!attached.isEmpty()) {
            value = attached.substring(1);
        } else if (flag.isSwitch()) {
            value = "true";
        } else if (hasValue()) {
            value = withoutCarriageReturn(words.remove());
        } else {
            problems.add(typedName + " needs a value");
            return;
        }
        declare(flag);
        typedNames.put(flag.name(), typedName);
        values.computeIfAbsent(flag.name(), _ -> new ArrayList<>()).add(value);
    }

    private boolean hasValue() {
        return !words.isEmpty()
                && (!flags.containsKey(withoutCarriageReturn(words.element()).split("=", 2)[0])
                        || SERVERS.contains(command.name()));
    }

    /// Names the closest word that differs by a typing error or begins with the typed one, if any.
    private static String suggestion(String typed, List<String> known) {
        int letters = typed.replace("-", "").length();
        int limit = letters > 4 ? 2 : 1;
        return known.stream()
                .filter(each ->
                        distance(typed, each) <= limit || (letters > 2 && each.startsWith(typed)))
                .min(Comparator.comparingInt(each -> distance(typed, each)))
                .map(each -> "; did you mean '" + each + "'?")
                .orElse("");
    }

    /// The edit distance, in which a swap of two adjacent characters counts as one edit.
    private static int distance(String a, String b) {
        int[][] edits = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int replaced = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && a.charAt(i - 1) == b.charAt(j - 2)
                        && a.charAt(i - 2) == b.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[a.length()][b.length()];
    }
}

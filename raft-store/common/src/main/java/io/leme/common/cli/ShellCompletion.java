package io.leme.common.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/// Generates completion scripts. A script contains the whole tree, so it starts no JVM and reads no
/// other file. It finds the command among the words so far, and offers the choices of the preceding
/// flag, the flags, the subcommands, or else files.
public final class ShellCompletion {
    /// The part that bash and zsh share. It sets `offers` from `current` and the array `typed`.
    private static final String OFFERS =
            """
              local name=leme previous='' offers='' word
              for word in "${typed[@]}"; do
                [[ " $(_leme_words "$name") " != *" $word "* || $word == help ]] || name+=" $word"
                [[ $word == '=' ]] || previous=$word
              done
              if [[ $current == -* ]]; then
                offers=$(_leme_words "$name -")
              else
                offers=$(_leme_words "$name $previous" || _leme_words "$name")
              fi
            """;

    private ShellCompletion() {}

    /// @throws UsageException for an unknown shell
    public static String script(String shell, CommandSpec root) {
        return switch (shell) {
            case "bash" -> bash(root);
            case "zsh" -> zsh(root);
            case "fish" -> fish(root);
            default -> throw new UsageException(shell + " is not one of bash, zsh and fish");
        };
    }

    private static String bash(CommandSpec root) {
        return """
        # Completion of leme for bash.
        %s
        _leme() {
          local current=${COMP_WORDS[COMP_CWORD]#=} typed=("${COMP_WORDS[@]:0:COMP_CWORD}")
        %s
          COMPREPLY=()
          for word in $offers; do
            [[ $word != "$current"* ]] || COMPREPLY+=("$word")
          done
        }
        complete -o default -F _leme leme
        """
                .formatted(wordsFunction(root), OFFERS);
    }

    private static String zsh(CommandSpec root) {
        return """
        #compdef leme
        %s
        _leme() {
          local -a typed=("${(@)words[1,CURRENT-1]}")
          compset -P 1 '-*=' && typed+=("${IPREFIX%%=}")
          local current=$PREFIX
        %s
          compadd -- ${=offers} || _files
        }
        if [[ ${funcstack[1]} == _leme ]]; then _leme; else compdef _leme leme; fi
        """
                .formatted(wordsFunction(root), OFFERS);
    }

    /// A function that prints the words which can follow `COMMAND`, `COMMAND -` or `COMMAND FLAG`.
    private static String wordsFunction(CommandSpec root) {
        Map<String, String> words = new LinkedHashMap<>();
        for (CommandSpec command : root.tree().toList()) {
            String name = name(command);
            var next =
                    new StringJoiner(" ")
                            .setEmptyValue(choices(String.join(" ", command.operands())));
            command.visibleSubcommands().forEach(each -> next.add(each.word()));
            var flags = new StringJoiner(" ").add("--help --help-all");
            for (FlagSpec flag : command.visibleFlags()) {
                flags.add(flag.name());
                flag.names()
                        .forEach(each -> words.put(name + " " + each, choices(flag.valueName())));
            }
            words.put(name, next.toString());
            words.put(name + " -", flags.toString());
        }
        words.values().removeIf(String::isEmpty);
        var text = new StringBuilder("_leme_words() {\n  case $1 in\n");
        words.forEach(
                (key, value) -> text.append("    '%s') echo '%s' ;;\n".formatted(key, value)));
        return text + "    *) return 1 ;;\n  esac\n}";
    }

    private static String fish(CommandSpec root) {
        List<String> names = root.tree().map(each -> quoted(name(each))).toList();
        var text =
                new StringBuilder(
                        """
                        # Completion of leme for fish.
                        function __leme_at
                          set -l name leme
                          for word in (commandline -opc)
                            test "$word" != help; and contains -- "$name $word" %s
                            and set name "$name $word"
                          end
                          test "$name" = "$argv"
                        end
                        """
                                .formatted(String.join(" ", names)));
        for (CommandSpec command : root.tree().toList()) {
            List<String> rules = new ArrayList<>(List.of("-l help -l help-all"));
            command.visibleSubcommands()
                    .forEach(each ->
                            rules.add("-f -a " + each.word() + " -d " + quoted(each.summary())));
            if (command.usage().contains("|")) {
                rules.add("-f -a " + quoted(choices(command.operands().getFirst())));
            }
            command.visibleFlags().forEach(flag -> rules.add(fishRule(flag)));
            rules.forEach(rule ->
                    text.append(
                            "complete -c leme -n '__leme_at %s' %s\n"
                                    .formatted(name(command), rule)));
        }
        return text.toString();
    }

    private static String fishRule(FlagSpec flag) {
        String names = flag.usage().replaceFirst("^-(\\w),?", "-s $1").replace("--", "-l ");
        String choices = choices(flag.valueName());
        String value = choices.isEmpty() ? "-r" : "-x -a " + quoted(choices);
        return (flag.isSwitch() ? names : names.substring(0, names.lastIndexOf(' ') + 1) + value)
                + " -d "
                + quoted(flag.help());
    }

    private static String name(CommandSpec command) {
        return ("leme " + command.name()).strip();
    }

    /// The words of a placeholder such as `text|json`; empty for one such as `FILE`.
    private static String choices(String placeholder) {
        return placeholder.matches("\\{?[a-z][-\\w]*(\\|[-\\w]+)+}?")
                ? placeholder.replaceAll("[{|}]", " ").strip()
                : "";
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}

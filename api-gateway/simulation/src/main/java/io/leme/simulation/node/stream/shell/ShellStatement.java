package io.leme.simulation.node.stream.shell;

import io.leme.simulation.node.stream.shell.ShellLexer.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// A simple command that a shell script is certain to run, read without running the script. The
/// tokens are not read by [SimpleCommand], because that refuses what the simulated shell can't run.
///
/// @param words not empty
/// @param failureEnds whether the script ends if the command fails
public record ShellStatement(List<String> words, boolean failureEnds) {
    /// The programs whose scripts can be read.
    public static final Set<String> SHELLS = Set.of("sh", "bash", "ash", "dash", "zsh");

    /// Stands for text that only a run of the script would tell.
    private static final String UNKNOWN = "?";

    /// The statements of a script up to its first branch or loop. The rest counts as one unknown
    /// program, or as `pause` if it is a loop without an exit.
    ///
    /// @param errexit whether the shell was started with `-e`
    public static List<ShellStatement> parse(String script, boolean errexit) {
        List<Command> commands = commands(new ShellLexer(script, _ -> UNKNOWN, () -> UNKNOWN));
        List<ShellStatement> statements = new ArrayList<>();
        boolean strict = errexit;
        for (int i = 0; i < commands.size(); i++) {
            Command command = commands.get(i);
            List<Command> rest = commands.subList(i + 1, commands.size());
            if (command.branches()) {
                boolean endless = command.loops() && rest.stream().noneMatch(Command::leaves);
                statements.add(new ShellStatement(List.of(endless ? "pause" : UNKNOWN), false));
                break;
            }
            var statement = command.statement(strict || rest.isEmpty());
            statements.add(statement);
            strict |=
                    statement.program().equals("set")
                            && statement.words.stream().anyMatch(ShellStatement::isErrexit);
        }
        return statements;
    }

    /// Text that can't be read, such as a here-document with an apostrophe, ends the commands.
    private static List<Command> commands(ShellLexer lexer) {
        List<Command> commands = new ArrayList<>();
        List<Token> tokens = new ArrayList<>();
        try {
            for (Token token = lexer.next(); token != null; token = lexer.next()) {
                if (token.is(";", "\n", "&", "&&")) {
                    commands.add(new Command(tokens, token.is("&&")));
                    tokens = new ArrayList<>();
                } else if (!tokens.isEmpty() || !token.is("exec")) {
                    tokens.add(token);
                }
            }
        } catch (CommandFailure _) {
            tokens.add(new Token(UNKNOWN, Token.Kind.QUOTED));
        }
        commands.add(new Command(tokens, false));
        commands.removeIf(command -> command.tokens().isEmpty());
        return commands;
    }

    /// A pipeline, with its alternatives after `||`.
    ///
    /// @param chained whether `&&` follows
    private record Command(List<Token> tokens, boolean chained) {
        /// Whether it is not certain what runs next: after the start of a branch, loop, group,
        /// function or here-document, and after a test with `&&`.
        boolean branches() {
            Token program = tokens.getFirst();
            boolean branches = program.is("function") || (chained && program.is("!"));
            for (int i = 0; i < tokens.size(); i++) {
                Token token = tokens.get(i);
                Token before = tokens.get(Math.max(i - 1, 0));
                if (i == 0 || before.is("|", "||")) {
                    program = token;
                    branches |= token.is("(") || SimulatedShell.KEYWORDS.contains(token.text());
                } else {
                    branches |=
                            (before.is("(") && token.is(")")) || (before.is("<") && token.is("<"));
                }
            }
            return branches || (chained && program.is("test", "[", "[[", "grep"));
        }

        /// Whether it begins a loop whose condition always holds.
        boolean loops() {
            return tokens.size() > 1
                    && tokens.getFirst().is("while")
                    && (tokens.size() == 2
                            ? tokens.get(1).is("true", ":")
                            : tokens.get(1).is("sleep"));
        }

        boolean leaves() {
            return tokens.stream().anyMatch(token -> token.is("break", "exit", "return"));
        }

        /// In `a || b`, `a` is taken to succeed, so `b` is left out.
        ShellStatement statement(boolean failureEnds) {
            List<String> words =
                    tokens.stream().takeWhile(token -> !token.is("||")).map(Token::text).toList();
            return new ShellStatement(
                    words.isEmpty() ? List.of(UNKNOWN) : words,
                    (failureEnds || chained) && words.size() == tokens.size());
        }
    }

    /// Whether the command of a container runs until its input ends. Without a command, the image
    /// is taken for one that starts a shell, as busybox does.
    public static boolean readsInput(List<String> command) {
        String program = command.isEmpty() ? "sh" : SimulatedShell.baseName(command.getFirst());
        return isScriptOnInput(command)
                || ((SHELLS.contains(program) || program.equals("cat"))
                        && command.stream().skip(1).allMatch(word -> word.matches("-[il-]*")));
    }

    /// Whether a command is `sh -c` with a script in which `cat` reads the input, and whose other
    /// programs the simulated shell has too.
    public static boolean isScriptOnInput(List<String> command) {
        if (command.size() < 3
                || !SimulatedShell.isShell(command.getFirst())
                || !command.get(1).matches("-[a-z]*c[a-z]*")) {
            return false;
        }
        List<ShellStatement> script = parse(command.get(2), false);
        return script.stream().anyMatch(ShellStatement::copiesInput)
                && script.stream().allMatch(each -> Builtins.exists(each.program()));
    }

    private boolean copiesInput() {
        return program().equals("cat") && List.of("-", ">", ">>").contains(argument("-"));
    }

    public static boolean isErrexit(String option) {
        return option.matches("-[a-z]*e[a-z]*");
    }

    public String program() {
        return SimulatedShell.baseName(words.getFirst());
    }

    /// The first argument.
    public String argument(String absent) {
        return words.size() > 1 ? words.get(1) : absent;
    }
}

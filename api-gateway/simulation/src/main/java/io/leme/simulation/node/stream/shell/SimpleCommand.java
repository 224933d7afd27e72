package io.leme.simulation.node.stream.shell;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The words and redirections of a script up to the next separator.
///
/// @param words for a subshell, `(` and its script
/// @param separator `;`, `&&`, `||`, `|` or a line's end; empty at the end of the script
record SimpleCommand(List<String> words, List<Redirection> redirections, String separator) {
    private static final Set<String> SEPARATORS = Set.of(";", "\n", "&&", "||", "|");
    private static final int MAX_REDIRECTIONS = 4;

    /// Counted for each word beside its characters, so that empty words are bounded too.
    private static final int WORD_CHARS = 32;

    /// @param target a path; empty if the operator names another stream
    record Redirection(String operator, String target) {}

    /// Runs a command, and returns its exit code.
    @FunctionalInterface
    interface Action {
        int run(Stdio stdio) throws IOException, InterruptedException;
    }

    static SimpleCommand read(ShellLexer lexer) {
        List<String> words = new ArrayList<>();
        List<Redirection> redirections = new ArrayList<>();
        int chars = 0;
        for (ShellLexer.Token token = next(lexer); token != null; token = next(lexer)) {
            if (!token.isOperator()) {
                words.add(token.text());
            } else if (token.is("(") && words.isEmpty()) {
                words.addAll(List.of("(", lexer.group()));
            } else if (token.is("(", ")")) {
                throw CommandFailure.unsupported("a function or a stray " + token.text());
            } else if (SEPARATORS.contains(token.text())) {
                return new SimpleCommand(words, redirections, token.text());
            } else {
                redirections.add(redirection(token.text(), lexer));
            }
            chars += WORD_CHARS + token.text().length();
            if (chars > ShellLexer.MAX_COMMAND_CHARS || redirections.size() > MAX_REDIRECTIONS) {
                throw ShellLexer.tooLong();
            }
        }
        return new SimpleCommand(words, redirections, "");
    }

    /// Refuses the operators that the shell lacks.
    private static ShellLexer.@Nullable Token next(ShellLexer lexer) {
        ShellLexer.Token token = lexer.next();
        if (token != null && token.is("&", "&>", "<&", ">&", "1>&", "2>&")) {
            throw CommandFailure.unsupported("&");
        }
        return token;
    }

    private static Redirection redirection(String operator, ShellLexer lexer) {
        if (operator.contains("&")) {
            return new Redirection(operator, "");
        }
        ShellLexer.Token target = next(lexer);
        if (target == null || target.isOperator()) {
            throw new CommandFailure("syntax error: " + operator + " needs a file", 2);
        }
        return new Redirection(operator, target.text());
    }

    /// About the memory that the words take.
    long heapBytes() {
        return words.stream().mapToLong(word -> 2L * (WORD_CHARS + word.length())).sum();
    }

    boolean isEmpty() {
        return words.isEmpty() && redirections.isEmpty();
    }

    /// Runs an action on the redirected streams. Files get their content when it has ended.
    int redirect(SimulatedShell shell, Stdio given, Action action)
            throws IOException, InterruptedException {
        ContainerFiles files = shell.machine().files();
        Map<String, BoundedBuffer> outputs = new HashMap<>();
        Stdio stdio = given;
        for (Redirection each : redirections) {
            String path = shell.path(each.target());
            if (each.operator().equals("<")) {
                stdio = stdio.withIn(new ByteArrayInputStream(files.read(path)));
                continue;
            }
            OutputStream target;
            if (each.operator().contains("&")) {
                target = each.operator().endsWith("1") ? stdio.out() : stdio.err();
            } else {
                boolean keeps = each.operator().endsWith(">>") && files.find(path).isPresent();
                target = outputs.computeIfAbsent(path, _ -> new BoundedBuffer(shell));
                target.write(keeps ? files.read(path) : new byte[0]);
            }
            stdio = each.operator().startsWith("2") ? stdio.withErr(target) : stdio.withOut(target);
        }
        int exitCode = action.run(stdio);
        outputs.forEach((path, content) -> files.write(path, content.toByteArray()));
        return exitCode;
    }
}

package io.leme.simulation.node.stream.shell;

import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Splits a script into words and operators, one at a time, because a command may change the
/// variables of the next one. It also reads what [SimulatedShell] can't run, for [ShellStatement].
final class ShellLexer {
    static final int MAX_COMMAND_CHARS = 128 * 1024;

    private static final Pattern BLANK = Pattern.compile("(?:[ \\t\\r]|\\\\\\n)*+(#[^\\n]*)?");
    private static final Pattern OPERATOR =
            Pattern.compile("&&|\\|\\||&>|<&|[;|&()\\n<]|[12]?(>&[12]?|>>|>)");
    private static final Pattern VARIABLE =
            Pattern.compile("\\$(?:([A-Za-z_]\\w*|[?0-9])|\\{(\\w+)\\})");
    private static final String WORD_ENDS = " \t\r\n;|&<>()";
    private static final Pattern BACKQUOTED = Pattern.compile("`[^`]*+`?");

    /// Quoted text, an escaped character, or any other.
    private static final Pattern PIECE =
            Pattern.compile("(?s)'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|\\\\?.");

    private final String script;
    private final UnaryOperator<String> variables;
    private final Supplier<String> substitution;
    private int at;

    /// A word after expansion, or an operator.
    record Token(String text, Kind kind) {
        enum Kind {
            OPERATOR,
            PLAIN,
            /// A word with quotes, escapes or expansions, which is never syntax.
            QUOTED
        }

        boolean isOperator() {
            return kind == Kind.OPERATOR;
        }

        /// Whether it is written just as one of these.
        boolean is(String... texts) {
            return kind != Kind.QUOTED && List.of(texts).contains(text);
        }
    }

    /// @param substitution gives the text for each command substitution
    ShellLexer(String script, UnaryOperator<String> variables, Supplier<String> substitution) {
        this.script = script;
        this.variables = variables;
        this.substitution = substitution;
    }

    /// Null at the end of the script.
    @Nullable Token next() {
        var _ = take(BLANK);
        if (at == script.length()) {
            return null;
        }
        Matcher operator = take(OPERATOR);
        if (operator != null) {
            return new Token(operator.group(), Token.Kind.OPERATOR);
        }
        int start = at;
        String word = word();
        return new Token(
                word,
                word.equals(script.substring(start, at)) ? Token.Kind.PLAIN : Token.Kind.QUOTED);
    }

    private @Nullable Matcher take(Pattern pattern) {
        Matcher matcher = pattern.matcher(script).region(at, script.length());
        if (!matcher.lookingAt()) {
            return null;
        }
        at = matcher.end();
        return matcher;
    }

    private String word() {
        var word = new StringBuilder();
        while (at < script.length() && WORD_ENDS.indexOf(script.charAt(at)) < 0) {
            switch (script.charAt(at)) {
                case '\'' -> singleQuoted(word);
                case '"' -> doubleQuoted(word);
                default -> character(word, false);
            }
        }
        return word.toString();
    }

    private void singleQuoted(StringBuilder word) {
        int end = script.indexOf('\'', at + 1);
        if (end < 0) {
            throw unterminated();
        }
        word.append(script, at + 1, end);
        at = end + 1;
    }

    private void doubleQuoted(StringBuilder word) {
        at++;
        while (at < script.length() && script.charAt(at) != '"') {
            character(word, true);
        }
        if (at == script.length()) {
            throw unterminated();
        }
        at++;
    }

    /// Adds a character, an escaped one, or the value of a variable.
    private void character(StringBuilder word, boolean quoted) {
        char first = script.charAt(at);
        Matcher variable = first == '$' ? take(VARIABLE) : null;
        if (variable != null) {
            word.append(variables.apply(variable.group(variable.group(1) == null ? 2 : 1)));
        } else if (first == '`' || script.startsWith("$(", at)) {
            word.append(substitution.get());
            skipSubstitution();
        } else if (first == '\\' && at + 1 < script.length()) {
            char escaped = script.charAt(at + 1);
            boolean special = !quoted || "$`\"\\\n".indexOf(escaped) >= 0;
            word.append(special ? "" : "\\").append(escaped == '\n' ? "" : String.valueOf(escaped));
            at += 2;
        } else {
            word.append(first);
            at++;
        }
        if (word.length() > MAX_COMMAND_CHARS) {
            throw tooLong();
        }
    }

    private void skipSubstitution() {
        if (take(BACKQUOTED) != null) {
            return;
        }
        at += "$(".length();
        var _ = skipGroup();
    }

    /// The text after a `(` that was just read, up to its `)`.
    String group() {
        int start = at;
        if (!skipGroup()) {
            throw new CommandFailure("syntax error: missing )", 2);
        }
        return script.substring(start, at - 1);
    }

    /// @return whether the group is closed
    private boolean skipGroup() {
        int depth = 1;
        while (depth > 0 && at < script.length()) {
            char first = script.charAt(at);
            depth += first == '(' ? 1 : first == ')' ? -1 : 0;
            var _ = take(PIECE);
        }
        return depth == 0;
    }

    static CommandFailure tooLong() {
        return new CommandFailure("Argument list too long");
    }

    private static CommandFailure unterminated() {
        return new CommandFailure("syntax error: unterminated quoted string", 2);
    }
}

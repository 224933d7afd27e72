package io.leme.common.syntax;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// Reads a command line by the rules that Go's `flag` and `pflag` share: `--name=value`, `--name
/// value`, and a switch that is on as `--name` alone and never takes the next word.
public final class ArgumentReader {
    private final Deque<String> words;

    /// A word in the position of a flag.
    ///
    /// @param name what precedes the first `=`, with its dashes
    /// @param attached what follows it
    public record Argument(String word, String name, Optional<String> attached) {}

    public ArgumentReader(List<String> words) {
        this.words = new ArrayDeque<>(words);
    }

    public boolean hasNext() {
        return !words.isEmpty();
    }

    public Argument next() {
        String word = words.remove();
        String[] parts = word.split("=", 2);
        return new Argument(
                word, parts[0], parts.length == 2 ? Optional.of(parts[1]) : Optional.empty());
    }

    /// Reads the value of the last argument. Empty if it needs the next word and there is none.
    public Optional<String> value(Argument flag, boolean isSwitch) {
        return flag.attached().or(() -> Optional.ofNullable(isSwitch ? "true" : words.poll()));
    }

    /// Skips the next word if it looks like the value of the last argument, an unknown flag.
    public void skipValue(Argument flag) {
        if (flag.attached().isEmpty() && hasNext() && !words.element().startsWith("-")) {
            words.remove();
        }
    }
}

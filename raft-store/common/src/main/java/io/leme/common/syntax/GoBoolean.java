package io.leme.common.syntax;

import java.util.Optional;

/// Booleans in the twelve spellings of Go's `strconv.ParseBool`.
public final class GoBoolean {
    private GoBoolean() {}

    /// Empty for any other text.
    public static Optional<Boolean> parse(String text) {
        return switch (text) {
            case "1", "t", "T", "true", "TRUE", "True" -> Optional.of(true);
            case "0", "f", "F", "false", "FALSE", "False" -> Optional.of(false);
            default -> Optional.empty();
        };
    }
}

package io.leme.bench.verify.matrix;

/// The state of the members after a fault.
sealed interface Aftermath {
    /// Each takes writes, and all have the same history.
    record Whole() implements Aftermath {}

    /// The victim does not start and names a command. The others are whole.
    record NeedsCommand(String command) implements Aftermath {}

    record Broken(String reason) implements Aftermath {}

    default String text() {
        return switch (this) {
            case Whole() -> "whole";
            case NeedsCommand(String command) -> "names `" + command + "`";
            case Broken(String reason) -> reason;
        };
    }
}

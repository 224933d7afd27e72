package io.leme.launcher.terminal.api;

/// Ends a command with a message for its user.
public sealed class TerminalFailure extends RuntimeException permits RefusedRequest {
    private static final long serialVersionUID = 1L;

    private final String advice;

    public TerminalFailure(String message) {
        this(message, "");
    }

    /// @param advice a sentence that says what to do; may be empty
    public TerminalFailure(String message, String advice) {
        super(message);
        this.advice = advice;
    }

    public String advice() {
        return advice;
    }
}

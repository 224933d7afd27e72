package io.leme.launcher.terminal.api;

/// Ends a command with a message for its user.
public sealed class TerminalFailure extends RuntimeException permits RefusedRequest {
    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final String advice;

    /// What has happened, and the exit code by which a script learns it.
    public enum Kind {
        FAILED(1),
        UNKNOWN_TYPE(1),
        KEY_ABSENT(3),
        CONDITION_FAILED(4),
        LOCK_LOST(5);

        public final int exitCode;

        Kind(int exitCode) {
            this.exitCode = exitCode;
        }
    }

    public TerminalFailure(String message) {
        this(message, "");
    }

    /// @param advice a sentence that says what to do; may be empty
    public TerminalFailure(String message, String advice) {
        this(Kind.FAILED, message, advice);
    }

    public TerminalFailure(Kind kind, String message, String advice) {
        super(message);
        this.kind = kind;
        this.advice = advice;
    }

    public Kind kind() {
        return kind;
    }

    public String advice() {
        return advice;
    }
}

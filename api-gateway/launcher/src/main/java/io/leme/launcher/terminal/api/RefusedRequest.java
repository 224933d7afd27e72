package io.leme.launcher.terminal.api;

/// The server has answered with an error.
public final class RefusedRequest extends TerminalFailure {
    private static final long serialVersionUID = 1L;

    private final int code;

    /// @param code the HTTP status
    RefusedRequest(int code, String message, String advice) {
        super(message, advice);
        this.code = code;
    }

    public int code() {
        return code;
    }
}

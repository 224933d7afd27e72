package io.leme.launcher.terminal.api;

import java.net.HttpURLConnection;

/// The server has answered with an error.
public final class RefusedRequest extends TerminalFailure {
    private static final long serialVersionUID = 1L;

    private final int code;
    private final String objectName;

    /// @param code the HTTP status
    /// @param objectName from the details of the status; may be empty
    RefusedRequest(int code, String objectName, String message, String advice) {
        super(message, advice);
        this.code = code;
        this.objectName = objectName;
    }

    RefusedRequest withAdvice(String other) {
        return new RefusedRequest(code, objectName, String.valueOf(getMessage()), other);
    }

    /// Whether the server knows the path, and says that the object does not exist.
    public boolean isObjectAbsent() {
        return code == HttpURLConnection.HTTP_NOT_FOUND && !objectName.isEmpty();
    }

    public int code() {
        return code;
    }
}

package io.leme.gateway.webhook;

/// A webhook could not be called, or did not answer properly. The message says why.
public final class WebhookCallException extends Exception {
    private static final long serialVersionUID = 1L;

    private static final int UNAVAILABLE = 503;

    private final boolean temporary;
    private final int status;

    WebhookCallException(String message, Throwable cause) {
        this(message, cause, false);
    }

    WebhookCallException(String message, Throwable cause, boolean temporary) {
        super(message, cause, false, false);
        this.temporary = temporary;
        this.status = UNAVAILABLE;
    }

    WebhookCallException(String message, boolean temporary, int status) {
        super(message, null, false, false);
        this.temporary = temporary;
        this.status = status;
    }

    public WebhookCallException(String message) {
        this(message, false, UNAVAILABLE);
    }

    /// The same failure with a text before its message.
    public WebhookCallException within(String context) {
        return new WebhookCallException(context + ": " + getMessage(), temporary, status);
    }

    /// The HTTP status with which the webhook has failed, or else 503.
    public int status() {
        return status;
    }

    /// Whether the failure suggests another attempt.
    boolean isTemporary() {
        return temporary;
    }
}

package io.leme.gateway.audit;

/// The points in the life of a request at which an event is recorded.
public enum AuditStage {
    REQUEST_RECEIVED("RequestReceived"),
    /// The header of a long-running response is ready, or a request is refused unauthenticated.
    RESPONSE_STARTED("ResponseStarted"),
    RESPONSE_COMPLETE("ResponseComplete"),
    /// The gateway has failed with an unexpected exception.
    PANIC("Panic");

    private final String text;

    AuditStage(String text) {
        this.text = text;
    }

    /// The name in policies and events.
    public String text() {
        return text;
    }
}

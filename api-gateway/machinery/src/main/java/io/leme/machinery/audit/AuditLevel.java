package io.leme.machinery.audit;

/// How much of a request is recorded, in ascending order.
public enum AuditLevel {
    NONE("None"),
    METADATA("Metadata"),
    REQUEST("Request"),
    REQUEST_RESPONSE("RequestResponse");

    private final String text;

    AuditLevel(String text) {
        this.text = text;
    }

    /// The name in policies and events.
    public String text() {
        return text;
    }

    public boolean isAtLeast(AuditLevel other) {
        return compareTo(other) >= 0;
    }
}

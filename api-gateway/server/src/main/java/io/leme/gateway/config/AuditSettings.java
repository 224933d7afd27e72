package io.leme.gateway.config;

/// What is audited, and where the events go.
public record AuditSettings() {
    public static final AuditSettings NONE = new AuditSettings();
}

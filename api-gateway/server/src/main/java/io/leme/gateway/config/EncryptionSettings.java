package io.leme.gateway.config;

/// How objects are encrypted at rest.
public record EncryptionSettings() {
    public static final EncryptionSettings NONE = new EncryptionSettings();
}

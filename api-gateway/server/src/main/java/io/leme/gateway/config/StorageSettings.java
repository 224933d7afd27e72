package io.leme.gateway.config;

/// How objects are stored.
public record StorageSettings(EncryptionSettings encryption) {
    public static final StorageSettings STANDARD = new StorageSettings(EncryptionSettings.NONE);
}

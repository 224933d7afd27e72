package io.leme.gateway.encryption;

import io.leme.gateway.storage.ValueTransformer;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.WriteGuard;
import java.util.List;
import java.util.Optional;

/// How the values of each resource are stored. Thread-safe.
public interface Encryption extends AutoCloseable {
    /// Encrypts nothing, and refuses to read encrypted values.
    Encryption NONE = _ -> ProviderChain.UNENCRYPTED;

    /// The name of the check of `/readyz` and `/healthz`.
    String HEALTH_CHECK = "kms-providers";

    /// Follows the reloads of the configuration.
    ///
    /// @param resource under which the objects are stored, so `events` also for `events.k8s.io`
    ValueTransformer transformer(GroupResource resource);

    /// Sets what runs when values that were unreadable may have become readable.
    default void onNewKeys(Runnable listener) {}

    /// The configuration that is in effect.
    default EncryptionConfig configuration() {
        return EncryptionConfig.NONE;
    }

    /// Applies a changed file now.
    default void reload() {}

    /// The conditions under which the store may take a value ([RetiredKeys]).
    default List<WriteGuard> guardsOf(byte[] stored) {
        return List.of();
    }

    /// Whether there are plugins, or a reload may bring some.
    default boolean hasHealthCheck() {
        return false;
    }

    /// The errors of the plugins; empty if all are healthy. May wait for their timeouts.
    default Optional<String> fault() {
        return Optional.empty();
    }

    @Override
    default void close() {}
}

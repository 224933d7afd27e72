package io.leme.gateway.config;

import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Endpoints of the store and the credentials for it.
///
/// @param endpoints `http[s]://HOST:PORT`, at least one
/// @param authority CA of the store's certificates; empty for the platform's trust store
/// @param identity client certificate of the gateway
/// @param prefix of all keys, without a slash at its end
public record StoreAccess(
        List<String> endpoints,
        Optional<Path> authority,
        Optional<IdentityFiles> identity,
        String prefix) {
    public static final String DEFAULT_PREFIX = "/registry";

    public StoreAccess {
        endpoints = List.copyOf(endpoints);
    }

    /// Another store, with the same credentials and prefix.
    public StoreAccess at(List<String> others) {
        return new StoreAccess(others, authority, identity, prefix);
    }
}

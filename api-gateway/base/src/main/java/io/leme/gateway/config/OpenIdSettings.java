package io.leme.gateway.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The settings of an OpenID Connect issuer (`--oidc-*`).
///
/// @param issuer its https URL
/// @param clientId audience of its tokens
/// @param authority CA of its server; empty for those of the platform
/// @param algorithms with which tokens may be signed
/// @param required values that claims must have
/// @param userName claim with the name of the user
/// @param groups claim with the groups; its name is empty for none
public record OpenIdSettings(
        String issuer,
        String clientId,
        Optional<Path> authority,
        List<String> algorithms,
        Map<String, String> required,
        ClaimMapping userName,
        ClaimMapping groups) {
    /// @param claim its name
    /// @param prefix is put before each value
    public record ClaimMapping(String claim, String prefix) {}

    public OpenIdSettings {
        algorithms = List.copyOf(algorithms);
        required = Map.copyOf(required);
    }
}

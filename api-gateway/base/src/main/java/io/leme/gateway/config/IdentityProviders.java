package io.leme.gateway.config;

import java.nio.file.Path;
import java.util.Optional;

/// The external services that authenticate users.
///
/// @param openId the issuer of the `--oidc-*` flags
/// @param file an AuthenticationConfiguration, in place of those flags
/// @param webhook reviews tokens that nothing else accepts
public record IdentityProviders(
        Optional<OpenIdSettings> openId, Optional<Path> file, Optional<WebhookSettings> webhook) {}

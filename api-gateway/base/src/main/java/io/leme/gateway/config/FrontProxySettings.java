package io.leme.gateway.config;

import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The certificates of authenticating proxies: those in front of the gateway, and the gateway
/// itself in front of aggregated API servers.
///
/// @param clientIdentity the gateway's certificate for aggregated API servers; empty for none
/// @param authority signs certificates of this kind. Who has one can speak for any user, so it
///   should sign no others.
/// @param names common names that are accepted; empty for all
/// @param headers in which proxies name the user
public record FrontProxySettings(
        Optional<IdentityFiles> clientIdentity,
        Path authority,
        List<String> names,
        ProxyHeaders headers) {
    public FrontProxySettings {
        names = List.copyOf(names);
    }

    /// For a gateway that believes no proxy.
    public FrontProxySettings(IdentityFiles identity, Path authority, List<String> names) {
        this(Optional.of(identity), authority, names, ProxyHeaders.NONE);
    }
}

package io.leme.gateway.config;

import java.nio.file.Path;
import java.util.Optional;

/// The credentials that the gateway accepts and issues.
///
/// @param clientAuthority CA of the client certificates; empty to accept none
/// @param tokens file of bearer tokens; empty for none
/// @param serviceAccounts keys that sign and verify service account tokens
/// @param rootAuthority CA of the gateway's own certificate, published to pods; empty if unknown
/// @param frontProxy certificates of those who speak for other users; empty for none
public record TrustSettings(
        Optional<Path> clientAuthority,
        Optional<Path> tokens,
        TokenKeyFiles serviceAccounts,
        Optional<Path> rootAuthority,
        Optional<FrontProxySettings> frontProxy) {
    public ProxyHeaders proxyHeaders() {
        return frontProxy.map(FrontProxySettings::headers).orElse(ProxyHeaders.NONE);
    }

    /// Empty unless a proxy in front of the gateway may name the user.
    public Optional<FrontProxySettings> believedProxy() {
        return frontProxy.filter(proxy -> !proxy.headers().user().isEmpty());
    }
}

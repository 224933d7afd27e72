package io.leme.gateway.openid;

import io.leme.gateway.outbound.EgressProxy;
import io.leme.gateway.outbound.HttpUrl;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// An issuer of ID tokens, and where its keys come from.
///
/// @param url exactly as in its tokens
/// @param discoveryUrl of its discovery document; empty for the standard one below `url`
/// @param authorities verify its server; empty for those of the platform
/// @param algorithms with which tokens may be signed
/// @param egress through which its keys are fetched
public record OpenIdIssuer(
        String url,
        String discoveryUrl,
        List<X509Certificate> authorities,
        Set<String> algorithms,
        Optional<EgressProxy> egress) {
    public OpenIdIssuer {
        authorities = List.copyOf(authorities);
        algorithms = Set.copyOf(algorithms);
    }

    /// Whether this is the issuer in the claim `iss`. Google alone may leave out the scheme.
    boolean isNamedBy(String claim) {
        return url.equals(claim.equals("accounts.google.com") ? "https://" + claim : claim);
    }

    HttpUrl discovery() {
        return HttpUrl.parse(
                discoveryUrl.isEmpty()
                        ? url.replaceFirst("/$", "") + "/.well-known/openid-configuration"
                        : discoveryUrl);
    }
}

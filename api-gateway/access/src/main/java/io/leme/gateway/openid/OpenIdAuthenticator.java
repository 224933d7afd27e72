package io.leme.gateway.openid;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.common.jwt.JsonWebToken;
import io.leme.gateway.authn.AccessRuleException;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authn.TokenClaims;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.authn.TokenSignatures;
import io.leme.gateway.openid.IssuerKeys.IssuerDocuments;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Authenticates the users of an OpenID Connect issuer by their ID tokens.
///
/// Threads: any. One that brings a token that no known key verifies waits for the issuer.
public final class OpenIdAuthenticator implements Authenticator {
    private static final long LEEWAY_SECONDS = 60;

    private final OpenIdIssuer issuer;
    private final OpenIdClaims claims;
    private final TokenScope scope;
    private final IssuerKeys keys;
    private final InstantSource clock;

    OpenIdAuthenticator(
            OpenIdIssuer issuer,
            OpenIdClaims claims,
            TokenScope scope,
            IssuerKeys keys,
            InstantSource clock) {
        this.issuer = issuer;
        this.claims = claims;
        this.scope = scope;
        this.keys = keys;
        this.clock = clock;
    }

    /// Begins to fetch the keys of the issuer. If that fails, it is repeated when a token comes.
    ///
    /// @param scope has the names of the gateway as an audience, for which alone the tokens are
    public static OpenIdAuthenticator start(
            OpenIdIssuer issuer, OpenIdClaims claims, TokenScope scope, InstantSource clock) {
        var keys =
                new IssuerKeys(
                        issuer,
                        IssuerDocuments.trusting(issuer.authorities(), issuer.egress()),
                        clock);
        var _ = Thread.ofVirtual().name("openid-keys").start(keys::refresh);
        return new OpenIdAuthenticator(issuer, claims, scope, keys, clock);
    }

    /// An authenticator with other rules, and with the keys that this one has fetched.
    public OpenIdAuthenticator with(OpenIdClaims other) {
        return new OpenIdAuthenticator(issuer, other, scope, keys, clock);
    }

    @Override
    public AuthenticationResult authenticate(Credentials credentials) {
        String token = credentials.bearerToken().orElse("");
        List<String> audiences = scope.matching(scope.audiences(), credentials.audiences());
        if (!token.contains(".") || audiences.isEmpty()) {
            return new AuthenticationResult.Absent();
        }
        try {
            Optional<JsonNode> payload = signedPayload(token);
            if (payload.isEmpty()) {
                return new AuthenticationResult.Absent();
            }
            requireTimely(payload.get());
            return new AuthenticationResult.Known(
                    claims.user(payload.get()), audiences, TokenClaims.expiry(payload.get(), 0));
        } catch (AccessRuleException e) {
            return new AuthenticationResult.Refused("oidc: " + e.getMessage());
        }
    }

    /// Empty for the tokens of other issuers.
    private Optional<JsonNode> signedPayload(String text) throws AccessRuleException {
        Optional<JsonNode> known = keys.recentlyVerified(text);
        if (known.isPresent()) {
            return known;
        }
        Optional<JsonWebToken> found =
                JsonWebToken.parse(text).filter(each -> issuer.isNamedBy(each.issuer()));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        JsonWebToken token = found.get();
        if (TokenSignatures.algorithm(token)
                .filter(each -> issuer.algorithms().contains(each.name()))
                .isEmpty()) {
            throw new AccessRuleException("the ID token is signed with an unsupported algorithm");
        }
        if (!keys.verify(text, token)) {
            throw new AccessRuleException("the ID token has no valid signature");
        }
        return Optional.of(token.payload());
    }

    private void requireTimely(JsonNode payload) throws AccessRuleException {
        long now = clock.instant().getEpochSecond();
        if (TokenClaims.time(payload, "exp").orElse(now) <= now) {
            throw new AccessRuleException("the ID token has expired");
        }
        if (TokenClaims.time(payload, "nbf").orElse(now) > now + LEEWAY_SECONDS) {
            throw new AccessRuleException("the ID token is not valid yet");
        }
    }
}

package io.leme.gateway.authn.openid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.leme.gateway.authn.AccessRuleException;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authn.SignedPayloads;
import io.leme.gateway.authn.SigningAlgorithm;
import io.leme.gateway.authn.TokenScope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// Authenticates the users of an OpenID Connect issuer by their ID tokens.
///
/// Threads: any. One that brings a token with an unknown key waits for the issuer.
public final class OpenIdAuthenticator implements Authenticator {
    private static final int PARTS = 3;
    private static final Duration CLOCK_LEEWAY = Duration.ofMinutes(5);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final OpenIdIssuer issuer;
    private final OpenIdClaims claims;
    private final TokenScope scope;
    private final IssuerKeys keys;
    private final InstantSource clock;
    private final SignedPayloads signed;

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
        this.signed = new SignedPayloads(clock);
    }

    /// Begins to fetch the keys of the issuer. If that fails, it is repeated when a token comes.
    ///
    /// @param scope has the names of the gateway as an audience, for which alone the tokens are
    public static OpenIdAuthenticator start(
            OpenIdIssuer issuer, OpenIdClaims claims, TokenScope scope, InstantSource clock) {
        var keys = new IssuerKeys(issuer, IssuerDocuments.trusting(issuer.authorities()), clock);
        var _ = Thread.ofVirtual().name("openid-keys").start(() -> keys.find(""));
        return new OpenIdAuthenticator(issuer, claims, scope, keys, clock);
    }

    /// An authenticator with other rules, and with the keys that this one has fetched.
    public OpenIdAuthenticator with(OpenIdClaims other) {
        return new OpenIdAuthenticator(issuer, other, scope, keys, clock);
    }

    @Override
    public AuthenticationResult authenticate(Credentials credentials) {
        String token = credentials.bearerToken().orElse("");
        String[] parts = token.split("\\.", -1);
        List<String> audiences = scope.matching(scope.audiences(), credentials.audiences());
        if (parts.length != PARTS || audiences.isEmpty()) {
            return new AuthenticationResult.Absent();
        }
        try {
            Optional<JsonNode> known = signed.find(token);
            JsonNode payload = known.isPresent() ? known.get() : decoded(parts[1]);
            if (!payload.path("iss").asText("").equals(issuer.url())) {
                return new AuthenticationResult.Absent();
            }
            if (!isTimely(payload)) {
                return new AuthenticationResult.Refused(
                        "the ID token has expired, or is for later");
            }
            if (known.isEmpty()) {
                if (!isSigned(parts)) {
                    return new AuthenticationResult.Refused("the ID token has no valid signature");
                }
                signed.add(token, payload);
            }
            return new AuthenticationResult.Known(claims.user(payload), audiences);
        } catch (AccessRuleException e) {
            return new AuthenticationResult.Refused("oidc: " + e.getMessage());
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            return new AuthenticationResult.Refused("the ID token can't be read: " + e);
        }
    }

    private boolean isTimely(JsonNode payload) {
        long now = clock.instant().getEpochSecond();
        return payload.path("exp").asLong(0) > now
                && payload.path("nbf").asLong(0) <= now + CLOCK_LEEWAY.toSeconds();
    }

    private boolean isSigned(String[] parts) throws GeneralSecurityException, IOException {
        JsonNode header = decoded(parts[0]);
        String name = header.path("alg").asText("");
        if (!issuer.algorithms().contains(name)) {
            return false;
        }
        SigningAlgorithm algorithm = SigningAlgorithm.valueOf(name);
        byte[] text = (parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII);
        byte[] signature = Base64.getUrlDecoder().decode(parts[2]);
        for (PublicKey key : keys.find(header.path("kid").asText(""))) {
            if (algorithm.fits(key) && algorithm.verify(key, text, signature)) {
                return true;
            }
        }
        return false;
    }

    private static JsonNode decoded(String part) throws IOException {
        return JSON.readTree(Base64.getUrlDecoder().decode(part));
    }
}

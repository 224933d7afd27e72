package io.leme.store.auth;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;

/// Issues and verifies JSON web tokens (RFC 7519) with etcd's claims `username`, `revision` and
/// `exp`. Members do not store them, so they cannot be revoked one by one. A token ends when it
/// expires, or with the next change of users or roles.
///
/// Thread-safe.
public final class JwtTokenProvider implements TokenProvider {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();
    private static final Base64.Decoder DECODER = Base64.getUrlDecoder();

    private final JwtKeys keys;
    private final Duration timeToLive;
    private final InstantSource clock;

    public JwtTokenProvider(JwtKeys keys, Duration timeToLive, InstantSource clock) {
        this.keys = keys;
        this.timeToLive = timeToLive;
        this.clock = clock;
    }

    /// Issues a token for a user whose password was verified at `authRevision`.
    ///
    /// @throws StoreException INVALID_AUTH_MANAGEMENT if this member can only verify tokens
    public String issue(String user, long authRevision) {
        String header =
                JSON.createObjectNode()
                        .put("alg", keys.method().label())
                        .put("typ", "JWT")
                        .toString();
        String claims =
                JSON.createObjectNode()
                        .put("exp", clock.instant().plus(timeToLive).getEpochSecond())
                        .put("revision", authRevision)
                        .put("username", user)
                        .toString();
        String content = encoded(header) + "." + encoded(claims);
        try {
            return content + "." + ENCODER.encodeToString(keys.sign(bytes(content)));
        } catch (GeneralSecurityException verifyOnly) {
            throw new StoreErrorException(StoreError.INVALID_AUTH_MANAGEMENT);
        }
    }

    @Override
    public Optional<CallerIdentity> identify(String token, long authRevision) {
        int signature = token.lastIndexOf('.');
        int claims = token.lastIndexOf('.', signature - 1);
        if (claims < 0) {
            return Optional.empty();
        }
        try {
            boolean isValid =
                    hasConfiguredMethod(token.substring(0, claims))
                            && keys.verifies(
                                    bytes(token.substring(0, signature)),
                                    DECODER.decode(token.substring(signature + 1)));
            return isValid ? identity(token.substring(claims + 1, signature)) : Optional.empty();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException notAToken) {
            return Optional.empty();
        }
    }

    /// The method in the header must be the configured one: a token must not choose how it is
    /// verified.
    private boolean hasConfiguredMethod(String header) throws IOException {
        return decoded(header).path("alg").asText().equals(keys.method().label());
    }

    private Optional<CallerIdentity> identity(String claims) throws IOException {
        JsonNode decodedClaims = decoded(claims);
        String user = decodedClaims.path("username").textValue();
        boolean isValid =
                user != null
                        && !user.isEmpty()
                        && decodedClaims.path("revision").isNumber()
                        && isInTime(decodedClaims);
        return isValid
                ? Optional.of(new CallerIdentity(user, decodedClaims.path("revision").asLong()))
                : Optional.empty();
    }

    private boolean isInTime(JsonNode claims) {
        long now = clock.instant().getEpochSecond();
        JsonNode end = claims.path("exp");
        JsonNode start = claims.path("nbf");
        return end.isNumber()
                && now < end.asLong()
                && (start.isMissingNode() || (start.isNumber() && start.asLong() <= now));
    }

    private static JsonNode decoded(String part) throws IOException {
        return JSON.readTree(DECODER.decode(part));
    }

    private static String encoded(String json) {
        return ENCODER.encodeToString(bytes(json));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

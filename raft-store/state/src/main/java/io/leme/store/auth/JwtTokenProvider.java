package io.leme.store.auth;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.leme.common.jwt.JsonWebToken;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/// Issues and verifies JSON web tokens (RFC 7519) with etcd's claims `username`, `revision` and
/// `exp`. Members do not store them, so they cannot be revoked one by one. A token ends when it
/// expires, or with the next change of users or roles.
///
/// Thread-safe.
public final class JwtTokenProvider implements TokenProvider {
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
    /// @throws StoreErrorException INVALID_AUTH_MANAGEMENT if this member can only verify tokens
    public String issue(String user, long authRevision) {
        Key key = keys.signing().orElseThrow(JwtTokenProvider::cannotSign);
        String claims =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("exp", clock.instant().plus(timeToLive).getEpochSecond())
                        .put("revision", authRevision)
                        .put("username", user)
                        .toString();
        try {
            return JsonWebToken.sign(keys.method(), key, Map.of("typ", "JWT"), claims);
        } catch (GeneralSecurityException unusable) {
            throw cannotSign();
        }
    }

    private static StoreErrorException cannotSign() {
        return new StoreErrorException(StoreError.INVALID_AUTH_MANAGEMENT);
    }

    /// The method in the header must be the configured one: a token must not choose how it is
    /// verified.
    @Override
    public Optional<CallerIdentity> identify(String token, long authRevision) {
        return JsonWebToken.parse(token)
                .filter(parsed -> parsed.isSignedBy(keys.method(), keys.verifying()))
                .flatMap(signed -> identity(signed.payload()));
    }

    private Optional<CallerIdentity> identity(JsonNode claims) {
        String user = claims.path("username").textValue();
        JsonNode revision = claims.path("revision");
        return user != null && !user.isEmpty() && revision.isNumber() && isInTime(claims)
                ? Optional.of(new CallerIdentity(user, revision.asLong()))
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
}

package io.leme.gateway.authn;

import io.leme.common.digest.Digests;
import io.leme.machinery.meta.User;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The tokens of the console: those of links, which start one session, and those of sessions, which
/// authenticate requests.
///
/// Threads: any.
public final class ConsoleTokens {
    public static final Duration LINK_LIFETIME = Duration.ofMinutes(15);
    static final Duration SESSION_LIFETIME = Duration.ofHours(12);

    /// Of links, and of sessions. The oldest one makes room for a new one.
    static final int MAX_TOKENS = 1000;

    private static final String PREFIX = "leme-console.";

    /// Marks the users of sessions, also for audit events and webhooks.
    private static final String SESSION_KEY = "leme.io/console-session";

    private static final int RANDOM_BYTES = 24;

    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final SecureRandom random;

    // Keyed by digests, so that no token stays in memory.
    private final SequencedMap<String, Grant> links = new LinkedHashMap<>();
    private final SequencedMap<String, Grant> sessions = new LinkedHashMap<>();

    /// A new session. Its token is not kept.
    public record Session(String token, User user, Instant expires) {
        @Override
        public String toString() {
            return "Session[" + user.name() + "]";
        }
    }

    /// Ends by either clock, because the time of day can be set back, and the monotonic clock
    /// stands still while a machine sleeps.
    private record Grant(User user, RevocationCheck revocation, Instant expires, long endNanos) {}

    public ConsoleTokens(InstantSource clock, LongSupplier nanoTime, SecureRandom random) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.random = random;
    }

    /// Whether a user was authenticated by the token of a session.
    public static boolean isOfSession(User user) {
        return user.extra().containsKey(SESSION_KEY);
    }

    private static boolean isOfConsole(Credentials credentials) {
        return credentials.bearerToken().filter(token -> token.startsWith(PREFIX)).isPresent();
    }

    /// Returns the token of a new link.
    ///
    /// @param revocation of the credentials that have asked for it; it ends the session too
    public synchronized String link(User user, RevocationCheck revocation) {
        return issue(links, grant(user, revocation, LINK_LIFETIME));
    }

    /// The user of a valid link or session. It does not use a link up.
    public synchronized Optional<User> holder(String token) {
        String digest = Digests.sha256Hex(token);
        return valid(links.get(digest)).or(() -> valid(sessions.get(digest))).map(Grant::user);
    }

    /// Uses a link up; empty if it is unknown, used or expired.
    public synchronized Optional<Session> signIn(String linkToken) {
        return valid(links.remove(Digests.sha256Hex(linkToken)))
                .map(link ->
                        grant(
                                link.user().with(Map.of(SESSION_KEY, List.of("true"))),
                                link.revocation(),
                                SESSION_LIFETIME))
                .map(grant -> new Session(issue(sessions, grant), grant.user(), grant.expires()));
    }

    public synchronized void signOut(String sessionToken) {
        sessions.remove(Digests.sha256Hex(sessionToken));
    }

    /// Accepts the tokens of sessions. No token of the console reaches `others`, which may include
    /// a webhook.
    public Authenticator before(Authenticator others) {
        return credentials ->
                isOfConsole(credentials)
                        ? authenticate(credentials.bearerToken().orElseThrow())
                        : others.authenticate(credentials);
    }

    private synchronized AuthenticationResult authenticate(String token) {
        return valid(sessions.get(Digests.sha256Hex(token)))
                .<AuthenticationResult>map(grant ->
                        new AuthenticationResult.Known(
                                grant.user(), List.of(), grant.revocation(), grant.expires()))
                .orElse(AuthenticationResult.INVALID_TOKEN);
    }

    private Optional<Grant> valid(@Nullable Grant grant) {
        return Optional.ofNullable(grant)
                .filter(each -> clock.instant().isBefore(each.expires()))
                .filter(each -> nanoTime.getAsLong() - each.endNanos() < 0)
                .filter(each -> each.revocation().status() != RevocationCheck.Status.REVOKED);
    }

    private Grant grant(User user, RevocationCheck revocation, Duration lifetime) {
        return new Grant(
                user,
                revocation,
                clock.instant().plus(lifetime),
                nanoTime.getAsLong() + lifetime.toNanos());
    }

    private String issue(SequencedMap<String, Grant> table, Grant grant) {
        if (table.size() >= MAX_TOKENS) {
            table.pollFirstEntry();
        }
        byte[] secret = new byte[RANDOM_BYTES];
        random.nextBytes(secret);
        String token = PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
        table.put(Digests.sha256Hex(token), grant);
        return token;
    }
}

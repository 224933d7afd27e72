package io.leme.gateway.authn;

import static io.leme.gateway.authn.SampleTokens.bearing;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.meta.User;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConsoleTokensTest {
    private static final User ALICE = User.authenticated("alice", "7", List.of("dev"));

    private Instant now = Instant.EPOCH;
    private long nanos;
    private final ConsoleTokens tokens =
            new ConsoleTokens(() -> now, () -> nanos, new SecureRandom());

    @Test
    void aLinkStartsOneSessionOfItsUser() {
        String link = tokens.link(ALICE, RevocationCheck.NONE);

        String session = tokens.signIn(link).orElseThrow().token();

        assertThat(tokens.signIn(link)).isEmpty();
        User user = ((AuthenticationResult.Known) authenticate(session)).user();
        assertThat(user).usingRecursiveComparison().ignoringFields("extra").isEqualTo(ALICE);
        assertThat(ConsoleTokens.isOfSession(user)).isTrue();
    }

    @Test
    void aLinkIsNoSessionAndASessionNoLink() {
        String session =
                tokens.signIn(tokens.link(ALICE, RevocationCheck.NONE)).orElseThrow().token();

        assertThat(authenticate(tokens.link(ALICE, RevocationCheck.NONE)))
                .isEqualTo(AuthenticationResult.INVALID_TOKEN);
        assertThat(tokens.signIn(session)).isEmpty();
    }

    @Test
    void linksAndSessionsExpire() {
        String link = tokens.link(ALICE, RevocationCheck.NONE);
        String session =
                tokens.signIn(tokens.link(ALICE, RevocationCheck.NONE)).orElseThrow().token();

        now = Instant.EPOCH.plus(ConsoleTokens.LINK_LIFETIME);
        assertThat(tokens.signIn(link)).isEmpty();
        assertThat(authenticate(session)).isInstanceOf(AuthenticationResult.Known.class);

        now = Instant.EPOCH.plus(ConsoleTokens.SESSION_LIFETIME);
        assertThat(authenticate(session)).isEqualTo(AuthenticationResult.INVALID_TOKEN);
    }

    @Test
    void theOldestLinkMakesRoom() {
        List<String> links =
                Stream.generate(() -> tokens.link(ALICE, RevocationCheck.NONE))
                        .limit(ConsoleTokens.MAX_TOKENS + 1)
                        .toList();

        assertThat(tokens.signIn(links.get(0))).isEmpty();
        assertThat(tokens.signIn(links.get(1))).isPresent();
    }

    @Test
    void aClockThatIsSetBackProlongsNoSession() {
        String session =
                tokens.signIn(tokens.link(ALICE, RevocationCheck.NONE)).orElseThrow().token();

        now = now.minus(Duration.ofDays(730));
        assertThat(tokens.holder(session)).isPresent();
        nanos += ConsoleTokens.SESSION_LIFETIME.toNanos();
        assertThat(tokens.holder(session)).isEmpty();
    }

    /// Fails if the token reaches another authenticator.
    private AuthenticationResult authenticate(String token) {
        Authenticator others =
                _ -> {
                    throw new AssertionError("the token was passed on");
                };
        return tokens.before(others).authenticate(bearing(token));
    }
}

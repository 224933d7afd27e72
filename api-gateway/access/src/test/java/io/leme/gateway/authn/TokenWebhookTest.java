package io.leme.gateway.authn;

import static io.leme.gateway.authn.SampleTokens.bearing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.tls.Identity;
import io.leme.gateway.config.WebhookSettings;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.kubeconfig.WebhookKubeconfig;
import io.leme.gateway.webhook.ReviewCache;
import io.leme.gateway.webhook.ReviewWebhook;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.machinery.pki.ProviderServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tokens that a webhook reviews, and the kubeconfig by which it is reached.
class TokenWebhookTest {
    private static final String JO =
            "{authenticated: true, user: {username: jo, uid: u, groups: [g], extra: {k: [v]}}}";
    private static final Duration TTL = Duration.ofMinutes(2);

    private Instant now = Instant.EPOCH;

    @AutoClose private static ProviderServer server;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        server = new ProviderServer(folder);
    }

    @Test
    void answersAreCachedByTokenAndAudience() throws IOException {
        server.answer(spec -> spec.path("token").asText().equals("good") ? JO : "{}");
        Authenticator webhook = open(server.kubeconfig(""));
        User jo = User.authenticated("jo", "u", List.of("g")).with(Map.of("k", List.of("v")));
        for (int i = 0; i < 2; i++) {
            assertThat(ask(webhook, "good"))
                    .isEqualTo(new AuthenticationResult.Known(jo, TokenScope.STANDARD.audiences()));
            assertThat(ask(webhook, "bad")).isEqualTo(AuthenticationResult.INVALID_TOKEN);
            assertThat(ask(webhook, "good", "vault"))
                    .isInstanceOf(AuthenticationResult.Refused.class);
        }
        assertThat(server.calls()).hasSize(3);

        server.answer(_ -> "{}");
        now = now.plus(TTL);
        assertThat(ask(webhook, "good")).isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void withoutCallsOnlyCachedAnswersAreGiven() throws IOException {
        server.answer(_ -> JO);
        Authenticator webhook = open(server.kubeconfig(""));
        AuthenticationResult cached = ask(webhook, "old");
        int calls = server.calls().size();

        ReviewWebhook.withoutCalls(() -> {
            assertThat(ask(webhook, "old")).isEqualTo(cached);
            assertThatThrownBy(() -> ask(webhook, "new")).isInstanceOf(ApiException.class);
        });

        assertThat(server.calls()).hasSize(calls);
    }

    @Test
    void aFailureLeavesATokenUndecidedUnlessAnotherAuthenticatorHasRefusedIt() throws IOException {
        server.answer(_ -> "404");
        Authenticator webhook = open(server.kubeconfig(""));
        Authenticator accounts = _ -> new AuthenticationResult.Refused("the account is deleted");
        Authenticator file = _ -> AuthenticationResult.INVALID_TOKEN;

        assertThat(ask(Authenticator.firstOf(List.of(file, webhook)), "t"))
                .hasFieldOrPropertyWithValue("undecided", true);
        assertThat(ask(Authenticator.firstOf(List.of(accounts, webhook)), "t"))
                .hasFieldOrPropertyWithValue("undecided", false);
    }

    @Test
    void theWebhookMayNameTheAudiencesOfAToken() throws IOException {
        server.answer(_ -> "{authenticated: true, user: {username: jo}, audiences: [vault, mail]}");

        assertThat(ask(open(server.kubeconfig("")), "t", "vault", "chat"))
                .isEqualTo(
                        new AuthenticationResult.Known(
                                User.authenticated("jo", "", List.of()), List.of("vault")));
    }

    @Test
    void anAnswerWithAnErrorIsNotCached() throws IOException {
        server.answer(_ -> "{error: directory is down}");
        Authenticator webhook = open(server.kubeconfig(""));
        assertThat(ask(webhook, "t"))
                .isEqualTo(new AuthenticationResult.Refused("directory is down", true));

        server.answer(_ -> JO);

        assertThat(ask(webhook, "t")).isInstanceOf(AuthenticationResult.Known.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "404",
                "{authenticated: true}",
                "{authenticated: false, user: {username: jo}}",
                "{authenticated: true, user: {username: 7}}",
                "{authenticated: true, user: {username: jo, groups: {a: admins}}}",
                "{authenticated: true, user: {username: jo, extra: {scopes: read}}}",
                "{authenticated: true, user: {username: jo}, audiences: vault}",
                "{authenticated: 'true', user: {username: jo}}",
                "{authenticated: true, user: {username: jo}, audiences: [vault]}"
            })
    void otherAnswersNameNobody(String answer) throws IOException {
        server.answer(_ -> answer);

        assertThat(ask(open(server.kubeconfig("")), "t"))
                .isInstanceOf(AuthenticationResult.Refused.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    token: secret | Bearer secret | false
                    tokenFile: token | Bearer rotated | false
                    username: a, password: b | Basic YTpi | false
                    client-certificate: provider/peer.crt, client-key-data: $KEY | | true
                    """)
    void theGatewayShowsItsCredentials(String user, String header, boolean certified)
            throws IOException {
        server.answer(_ -> JO);
        server.write("token", "first");
        Authenticator webhook = open(server.kubeconfig(user));
        server.write("token", "rotated\n");
        ask(webhook, "t");

        assertThat(server.calls().getFirst().authorization()).isEqualTo(header);
        assertThat(server.calls().getFirst().certified()).isEqualTo(certified);
    }

    @Test
    void theLastTokenIsSentUntilItsFileHasOneAgain() throws IOException {
        server.answer(_ -> JO);
        Path token = server.write("token", "first");
        Authenticator webhook = open(server.kubeconfig("tokenFile: token"));

        Files.delete(token);
        ask(webhook, "a");
        server.write("token", "");
        ask(webhook, "b");
        server.write("token", "second");
        ask(webhook, "c");

        assertThat(server.calls())
                .map(call -> call.authorization())
                .containsExactly("Bearer first", "Bearer first", "Bearer second");
    }

    @Test
    void theServerHasToHaveTheNameOfTheKubeconfig() throws IOException {
        server.answer(_ -> JO);
        String named = "certificate-authority: provider/ca.crt, tls-server-name: ";

        ask(open(server.kubeconfig(named + "other.example", "")), "t");
        assertThat(server.calls()).isEmpty();

        ask(open(server.kubeconfig(named + "127.0.0.1", "")), "t");
        assertThat(server.calls()).hasSize(1);
    }

    @Test
    void aClientCertificateFollowsItsFilesOnceTheyHoldAPair(@TempDir Path folder)
            throws IOException {
        var keys = PkiDirectory.open(folder, Clock.systemUTC(), new SecureRandom());
        IdentityFiles used = keys.identity("a", CertificateProfile.peer("a", List.of()));
        IdentityFiles next = keys.identity("b", CertificateProfile.peer("b", List.of()));
        Path file =
                server.kubeconfig(
                        "client-certificate: '%s', client-key: '%s'"
                                .formatted(used.certificate(), used.key()));
        var shown = WebhookKubeconfig.credentials(file).fallback().identity();
        Identity first = used.read();

        Files.copy(next.certificate(), used.certificate(), StandardCopyOption.REPLACE_EXISTING);
        assertThat(shown.get()).contains(first);

        Files.copy(next.key(), used.key(), StandardCopyOption.REPLACE_EXISTING);
        assertThat(shown.get()).contains(next.read());
    }

    @Test
    void theAuthoritiesFollowTheirFileWhileItHasAny(@TempDir Path folder) throws IOException {
        server.answer(_ -> JO);
        var other = PkiDirectory.open(folder, Clock.systemUTC(), new SecureRandom());
        Path file = server.write("rotated.crt", Files.readString(other.authorityCertificate()));
        Authenticator webhook = open(server.kubeconfig("certificate-authority: rotated.crt", ""));
        ask(webhook, "a");
        assertThat(server.calls()).isEmpty();

        Files.writeString(file, Files.readString(file.resolveSibling("provider/ca.crt")));
        ask(webhook, "b");
        Files.writeString(file, "");
        ask(webhook, "c");
        assertThat(server.calls()).hasSize(2);
    }

    @Test
    void anUnverifiedServerGetsTokensOnRequestOnly() throws IOException {
        server.answer(_ -> JO);
        ask(open(server.kubeconfig("", "")), "t");
        assertThat(server.calls()).isEmpty();

        ask(open(server.kubeconfig("insecure-skip-tls-verify: true", "")), "t");
        assertThat(server.calls()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    exec: {command: login} | users[0].user.exec: Forbidden
                    client-certificate: provider/peer.crt | client-key: Required
                    client-certificate-data: bm8= | holds no
                    tokenFile: gone | gone does not exist
                    """)
    void mistakesAreNamed(String user, String error) {
        assertThatThrownBy(() -> open(server.kubeconfig(user)))
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContaining(error);
    }

    private Authenticator open(Path kubeconfig) {
        return new WebhookTokenAuthenticator(
                WebhookKubeconfig.webhook(
                        new WebhookSettings(kubeconfig, "v1", TTL, TTL), Optional.empty()),
                new ReviewCache(() -> Instant.EPOCH.until(now).toNanos()),
                TTL,
                TokenScope.STANDARD);
    }

    private static AuthenticationResult ask(
            Authenticator webhook, String token, String... audiences) {
        return webhook.authenticate(bearing(token, audiences));
    }
}

package io.leme.store.config;

import static io.leme.store.config.SettingsFixture.parse;
import static io.leme.store.config.SettingsFixture.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.config.FollowSettings.Mode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FollowSettingsTest {
    private static final String WITH_CERTIFICATE =
            "--follow=a:1 --follow-cert=FILE --follow-key=FILE";
    private static final String WITH_TLS =
            WITH_CERTIFICATE
                    + " --follow-forward-writes --cert-file=FILE --key-file=FILE"
                    + " --listen-client-urls=https://127.0.0.1:1 --advertise-client-urls=https://127.0.0.1:1";

    private static Path file;

    @BeforeAll
    static void createFile(@TempDir Path directory) throws IOException {
        file = Files.createFile(directory.resolve("pem"));
    }

    @Test
    void aPasswordInAUrlIsNeitherKeptNorQuoted() {
        assertThat(follow("--follow=https://root:secret@a:1").endpointTexts())
                .containsExactly("https://a:1");
        for (String flag :
                List.of(
                        "--follow=root:secret@a",
                        "--follow=https://root:se/secret@a:1",
                        "--follow=a:1,https://root:secret@b",
                        "--discovery=ftp://root:secret@a",
                        "--advertise-client-urls=http://root:secret@a")) {
            assertThat(problems(flag)).isNotEmpty().noneMatch(text -> text.contains("secret"));
        }
    }

    @Test
    void aFollowerIsAStandbyUnlessAFlagSaysOtherwise() {
        assertThat(follow("--follow=a:1"))
                .isEqualTo(
                        new FollowSettings(
                                List.of(URI.create("http://a:1")),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Mode.STANDBY,
                                Duration.ofMinutes(15),
                                false));
        assertThat(follow("--follow=a:1 --follow-forward-writes").mode())
                .isEqualTo(Mode.FORWARDING);
        assertThat(follow("--follow=a:1 --follow-view --max-storage-format=5").mode())
                .isEqualTo(Mode.VIEW);
    }

    @Test
    void withoutASourceTheOtherFlagsAreWarnedOf() {
        StoreSettings settings =
                parse(
                        "--follow-forward-writes",
                        "--follow-user=root:secret",
                        "--follow-password=secret");

        assertThat(settings.member().follow()).isEmpty();
        assertThat(settings.warnings())
                .anyMatch(warning -> warning.startsWith("--follow-forward-writes"))
                .allMatch(warning -> warning.endsWith("there is no --follow"))
                .noneMatch(warning -> warning.contains("secret"));
    }

    @Test
    void anEndpointWithoutASchemeUsesTlsIfThereAreCertificates() {
        assertThat(follow("--follow=a_b:1,[::1]:2,http://c:3 --follow-cacert=FILE").endpointTexts())
                .containsExactly("https://a_b:1", "https://[::1]:2", "http://c:3");
        assertThat(follow(WITH_CERTIFICATE).endpointTexts()).containsExactly("https://a:1");
    }

    @Test
    void thePasswordFollowsTheNameUnlessItHasItsOwnFlag() {
        assertThat(follow("--follow=a:1 --follow-user=u:p:q").login())
                .contains(new Login("u", "p:q"));
        assertThat(follow("--follow=a:1 --follow-user=u:v --follow-password=p").login())
                .contains(new Login("u:v", "p"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --follow=a | HOST:PORT
                    --follow=, | HOST:PORT
                    --follow=a:1,b:65536 | HOST:PORT
                    --follow=ftp://a:1 | HOST:PORT
                    --follow=a:1 --follow-cert=FILE | need each other
                    --follow=a:1 --follow-key=FILE | need each other
                    --follow=a:1 --max-storage-format=4 | needs 5
                    --follow=a:1 --follow-check-interval=soon | is not a duration
                    """)
    void wrongFlagsAreRefused(String flags, String problem) {
        assertThat(problems(words(flags))).singleElement().asString().contains(problem);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                WITH_CERTIFICATE + " --follow-forward-writes",
                WITH_TLS,
                WITH_TLS + " --trusted-ca-file=FILE --listen-client-http-urls=http://127.0.0.1:2"
            })
    void clientsWithoutACertificateCannotWriteWithThatOfTheFollower(String flags) {
        assertThat(problems(words(flags)))
                .singleElement()
                .asString()
                .contains("accepts clients without one");
    }

    @Test
    void aStandbyThatIsMoreOpenThanItsSourceIsWarnedOf() {
        assertThat(parse(words(WITH_CERTIFICATE)).warnings())
                .singleElement()
                .asString()
                .contains("accepts clients without one");
        assertThat(parse(words(WITH_TLS + " --trusted-ca-file=FILE")).warnings()).isEmpty();
    }

    private static FollowSettings follow(String flags) {
        return parse(words(flags)).member().follow().orElseThrow();
    }

    private static String[] words(String flags) {
        return Stream.of(flags.split(" "))
                .map(word -> word.replace("FILE", file.toString()))
                .toArray(String[]::new);
    }
}

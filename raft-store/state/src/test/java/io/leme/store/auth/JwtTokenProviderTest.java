package io.leme.store.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.jwt.JsonWebToken;
import io.leme.common.jwt.SigningAlgorithm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tokens that are signed and remembered by nobody.
class JwtTokenProviderTest {
    private static final Instant NOW = Instant.ofEpochSecond(2_000_000_000L);
    private static final Duration TTL = Duration.ofMinutes(5);

    /// Taken in turn, because an RSA key takes long to generate.
    private static final List<KeyPair> RSA_PAIRS = new ArrayList<>();

    @TempDir Path directory;
    private int usedRsaPairs;

    @ParameterizedTest
    @EnumSource(SigningAlgorithm.class)
    void everyMethodSignsWhatItVerifies(SigningAlgorithm method) throws Exception {
        JwtTokenProvider tokens = tokens(method, NOW);

        String token = tokens.issue("alice", 7);

        assertThat(tokens.identify(token, 9)).contains(new CallerIdentity("alice", 7));
        assertThat(tokens(method, NOW).identify(token, 9)).isEmpty();
    }

    @Test
    void aTokenEndsWithItsTime() throws Exception {
        JwtKeys keys = keys(SigningAlgorithm.HS256);
        String token = new JwtTokenProvider(keys, TTL, InstantSource.fixed(NOW)).issue("alice", 1);

        assertThat(later(keys, TTL.minusSeconds(1)).identify(token, 1)).isPresent();
        assertThat(later(keys, TTL).identify(token, 1)).isEmpty();
    }

    @Test
    void whatIsNoTokenOfOursIsNobodys() throws Exception {
        JwtTokenProvider tokens = tokens(SigningAlgorithm.RS256, NOW);
        String[] parts = tokens.issue("alice", 1).split("\\.");
        String none = Base64.getUrlEncoder().encodeToString("{\"alg\":\"none\"}".getBytes(UTF_8));

        for (String wrong :
                new String[] {
                    "",
                    "...",
                    "a.b.c",
                    parts[0] + "." + parts[1] + ".",
                    none + "." + parts[1] + ".",
                    parts[0] + "." + parts[0] + "." + parts[2],
                    "%." + parts[1] + "." + parts[2]
                }) {
            assertThat(tokens.identify(wrong, 1)).as(wrong).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'username':'ann','exp':2000000001,'nbf':2000000000 | true",
                "'username':'ann','exp':2000000060,'nbf':2000000001 | false",
                "'username':'ann','exp':2000000060,'nbf':'now' | false",
                "'username':'ann','exp':'2000000060' | false",
                "'username':'ann' | false",
                "'username':7,'exp':2000000060 | false",
                "'username':null,'exp':2000000060 | false"
            })
    void theClaimsOfAnotherIssuerAreChecked(String claims, boolean valid) throws Exception {
        JwtKeys keys = keys(SigningAlgorithm.HS256);
        String payload = ("{'revision':1," + claims + "}").replace('\'', '"');
        String token = JsonWebToken.sign(keys.method(), keys.verifying(), Map.of(), payload);

        assertThat(later(keys, Duration.ZERO).identify(token, 1).isPresent()).isEqualTo(valid);
    }

    /// The first example of RFC 7515, which has no user.
    @Test
    void aSignatureIsThatOfTheStandard() throws Exception {
        String key =
                "AyM1SysPpbyDfgZld3umj1qzKObwVMkoqQ-EstJQLr_T-1qS0gZH75"
                        + "aKtMN3Yj0iPS4hcgUuTwjAzZr1Z9CAow";
        Path secret = Files.write(directory.resolve("secret"), Base64.getUrlDecoder().decode(key));
        String content =
                "eyJ0eXAiOiJKV1QiLA0KICJhbGciOiJIUzI1NiJ9"
                        + ".eyJpc3MiOiJqb2UiLA0KICJleHAiOjEzMDA4MTkzODAsDQogImh0dHA6Ly9leGFt"
                        + "cGxlLmNvbS9pc19yb290Ijp0cnVlfQ";

        JwtKeys keys = JwtKeys.read(SigningAlgorithm.HS256, Optional.empty(), Optional.of(secret));
        byte[] signed = keys.method().sign(keys.signing().orElseThrow(), content.getBytes(UTF_8));

        assertThat(Base64.getUrlEncoder().withoutPadding().encodeToString(signed))
                .isEqualTo("dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk");
    }

    @Test
    void keysOfAnotherKindAreRefused() throws Exception {
        Path publicKey = write("other.pub", "PUBLIC KEY", pair("EC").getPublic().getEncoded());
        Path privateKey = write("other.key", "PRIVATE KEY", pair("RSA").getPrivate().getEncoded());

        assertThatIOException()
                .isThrownBy(() ->
                        JwtKeys.read(
                                SigningAlgorithm.RS256,
                                Optional.of(publicKey),
                                Optional.of(privateKey)));
        assertThatIOException()
                .isThrownBy(() ->
                        JwtKeys.read(
                                SigningAlgorithm.HS256, Optional.of(publicKey), Optional.empty()))
                .withMessage("HS256 needs priv-key");
    }

    private static JwtTokenProvider later(JwtKeys keys, Duration passed) {
        return new JwtTokenProvider(keys, TTL, InstantSource.fixed(NOW.plus(passed)));
    }

    private JwtTokenProvider tokens(SigningAlgorithm method, Instant now) throws Exception {
        return new JwtTokenProvider(keys(method), TTL, InstantSource.fixed(now));
    }

    @Test
    void anEmptySecretIsRefused() throws Exception {
        Path file = Files.createFile(directory.resolve("empty"));

        assertThatThrownBy(() ->
                        JwtKeys.read(SigningAlgorithm.HS256, Optional.empty(), Optional.of(file)))
                .isInstanceOf(IOException.class)
                .hasMessage(file + " is empty");
    }

    /// Other ones each time within a test.
    private JwtKeys keys(SigningAlgorithm method) throws Exception {
        if (method.isSymmetric()) {
            byte[] secret = pair("EC").getPrivate().getEncoded();
            Path file = Files.write(directory.resolve("secret"), secret);
            return JwtKeys.read(method, Optional.empty(), Optional.of(file));
        }
        String kind =
                switch (method.name().substring(0, 2)) {
                    case "ES" -> "EC";
                    case "ED" -> "Ed25519";
                    default -> "RSA";
                };
        KeyPair pair = pair(kind);
        return JwtKeys.read(
                method,
                Optional.of(write("a.pub", "PUBLIC KEY", pair.getPublic().getEncoded())),
                Optional.of(write("a.key", "PRIVATE KEY", pair.getPrivate().getEncoded())));
    }

    private KeyPair pair(String kind) throws GeneralSecurityException {
        if (!kind.equals("RSA")) {
            return generate(kind);
        }
        if (usedRsaPairs == RSA_PAIRS.size()) {
            RSA_PAIRS.add(generate(kind));
        }
        return RSA_PAIRS.get(usedRsaPairs++);
    }

    private static KeyPair generate(String kind) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(kind);
        switch (kind) {
            case "RSA" -> generator.initialize(1_536);
            case "EC" -> generator.initialize(256);
            default -> {
                // There is one size.
            }
        }
        return generator.generateKeyPair();
    }

    private Path write(String name, String type, byte[] der) throws IOException {
        String body = Base64.getMimeEncoder().encodeToString(der);
        return Files.writeString(
                directory.resolve(name),
                "-----BEGIN " + type + "-----\n" + body + "\n-----END " + type + "-----\n");
    }
}

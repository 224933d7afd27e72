package io.leme.gateway.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.telemetry.EncryptionMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.gateway.telemetry.Samples;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfiguredEncryptionTest {
    private static final GroupResource SECRETS = new GroupResource("", "secrets");
    private static final String KEY = "/registry/secrets/default/a";
    private static final byte[] PLAIN =
            "{\"password\": \"opensesame\"}".getBytes(StandardCharsets.UTF_8);
    private static final String IDENTITY = "{identity: {}}";
    private static final String RELOADS =
            "apiserver_encryption_config_controller_automatic_reloads_total";

    private final Closer closer = new Closer();
    private final RequestMetrics scraped = new RequestMetrics(() -> 0);
    private final EncryptionMetrics metrics =
            new EncryptionMetrics(scraped, "abc", InstantSource.system());
    private Path file;

    @BeforeEach
    void choose(@TempDir Path folder) {
        file = folder.resolve("encryption.yaml");
    }

    @AfterEach
    void stop() {
        closer.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"aescbc", "aesgcm", "secretbox"})
    void valuesOfAnyLengthComeBackAndNeverLookTheSame(String algorithm) throws IOException {
        ValueTransformer secrets =
                open(rule("secrets", provider(algorithm, "a"))).transformer(SECRETS);
        for (int length : new int[] {0, 1, 15, 16, 17, 31, 32, 33, 63, 64, 65, 100_000}) {
            byte[] plain = Arrays.copyOf(PLAIN, length);
            byte[] stored = secrets.toStorage(KEY, plain);

            assertThat(text(stored))
                    .startsWith("k8s:enc:" + algorithm + ":v1:a:")
                    .doesNotContain("opensesame");
            assertThat(stored).isNotEqualTo(secrets.toStorage(KEY, plain));
            assertThat(Arrays.mismatch(secrets.fromStorage(KEY, stored).value(), plain))
                    .isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"aesgcm", "secretbox"})
    void noChangedOrShortenedValueIsRead(String algorithm) throws IOException {
        ValueTransformer secrets =
                open(rule("secrets", provider(algorithm, "a"))).transformer(SECRETS);
        byte[] stored = secrets.toStorage(KEY, PLAIN);
        for (int i = 0; i < stored.length; i++) {
            byte[] changed = stored.clone();
            changed[i] ^= 1;
            byte[] cut = Arrays.copyOf(stored, i);
            assertThatThrownBy(() -> secrets.fromStorage(KEY, changed))
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> secrets.fromStorage(KEY, cut)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aKeyIsRotatedWithoutARestart() throws IOException {
        ConfiguredEncryption encryption = open(rule("secrets", provider("aescbc", "a"), IDENTITY));
        ValueTransformer secrets = encryption.transformer(SECRETS);
        byte[] old = secrets.toStorage(KEY, PLAIN);
        assertThat(secrets.fromStorage(KEY, old).stale()).isFalse();
        assertThat(secrets.fromStorage(KEY, PLAIN).stale()).isTrue();

        write(rule("secrets", provider("aescbc", "b", "a")));
        encryption.reload();
        byte[] rewritten = secrets.toStorage(KEY, PLAIN);
        assertThat(secrets.fromStorage(KEY, old).value()).isEqualTo(PLAIN);
        assertThat(secrets.fromStorage(KEY, old).stale()).isTrue();
        assertThat(secrets.fromStorage(KEY, rewritten).stale()).isFalse();

        write(rule("secrets", provider("aescbc", "b")));
        encryption.reload();
        assertThatThrownBy(() -> secrets.fromStorage(KEY, old))
                .hasMessage(
                        "no matching prefix found: no provider is configured for"
                                + " k8s:enc:aescbc:v1:a:");
        assertThatThrownBy(() -> secrets.fromStorage(KEY, PLAIN))
                .hasMessageContaining("identity is not configured");
        assertThat(new Samples(scraped.scrape()).sum(RELOADS, "status=success")).isEqualTo(2);
        assertThat(scraped.scrape())
                .containsOnlyOnce("hash=")
                .contains(EncryptionFile.read(file).hash());
    }

    @Test
    void aBrokenFileOrAnAbsentPluginKeepsTheConfiguration() throws IOException {
        ConfiguredEncryption encryption = open(rule("secrets", provider("aesgcm", "a")));
        String absent =
                "{kms: {apiVersion: v2, name: k, timeout: 10ms, endpoint: 'unix://%s.s'}}"
                        .formatted(file);

        Files.writeString(file, "resources: [");
        encryption.reload();
        Files.delete(file);
        encryption.reload();
        write(rule("secrets", absent));
        encryption.reload();

        assertThat(text(encryption.transformer(SECRETS).toStorage(KEY, PLAIN)))
                .startsWith("k8s:enc:aesgcm:v1:a:");
        assertThat(encryption.fault()).isEmpty();
        assertThat(new Samples(scraped.scrape()).sum(RELOADS, "status=failure")).isEqualTo(3);
    }

    @Test
    void aGatewayWithoutItsPluginIsNotReadyAndWritesNoPlainValue() throws IOException {
        String absent =
                "{kms: {apiVersion: v2, name: k, timeout: 10ms, endpoint: 'unix://%s.s'}}"
                        .formatted(file);
        ConfiguredEncryption encryption = open(rule("secrets", absent, IDENTITY));

        assertThat(encryption.hasHealthCheck()).isTrue();
        assertThat(encryption.fault().orElseThrow())
                .startsWith("kms-provider-0: ")
                .contains(file + ".s");
        assertThatThrownBy(() -> encryption.transformer(SECRETS).toStorage(KEY, PLAIN))
                .isInstanceOf(ApiException.class);
    }

    @Test
    void identityInTheFirstPlaceDecrypts() throws IOException {
        byte[] stored =
                open(rule("secrets", provider("secretbox", "a")))
                        .transformer(SECRETS)
                        .toStorage(KEY, PLAIN);
        ValueTransformer secrets =
                open(rule("secrets", IDENTITY), rule("secrets", provider("secretbox", "a")))
                        .transformer(SECRETS);

        assertThat(secrets.toStorage(KEY, PLAIN)).isEqualTo(PLAIN);
        assertThat(secrets.fromStorage(KEY, stored).value()).isEqualTo(PLAIN);
        assertThat(secrets.fromStorage(KEY, stored).stale()).isTrue();
        assertThatThrownBy(() -> Encryption.NONE.transformer(SECRETS).fromStorage(KEY, stored))
                .hasMessage("identity transformer tried to read encrypted data");
    }

    @Test
    void keysWithOneNameAreAllTried() throws IOException {
        String other = provider("aesgcm", "b").replace("name: b", "name: a");
        byte[] stored = open(rule("secrets", other)).transformer(SECRETS).toStorage(KEY, PLAIN);
        ValueTransformer secrets =
                open(rule("secrets", provider("aesgcm", "a"), other)).transformer(SECRETS);

        assertThat(secrets.fromStorage(KEY, stored).value()).isEqualTo(PLAIN);
        assertThatThrownBy(() -> secrets.fromStorage(KEY + "b", stored))
                .hasMessageContaining("authentication failed");
    }

    @Test
    void theMostSpecificRuleCounts() throws IOException {
        Encryption encryption =
                open(
                        rule("events", IDENTITY),
                        rule("widgets.example.com", provider("aesgcm", "a")),
                        rule("'*.example.com', '*.'", provider("aesgcm", "b")),
                        rule("'*.*'", provider("aesgcm", "c")));

        assertThat(stored(encryption, "", "events")).isEqualTo(text(PLAIN));
        assertThat(stored(encryption, "example.com", "widgets")).startsWith("k8s:enc:aesgcm:v1:a:");
        assertThat(stored(encryption, "example.com", "gadgets")).startsWith("k8s:enc:aesgcm:v1:b:");
        assertThat(stored(encryption, "", "pods")).startsWith("k8s:enc:aesgcm:v1:b:");
        assertThat(stored(encryption, "apps", "deployments")).startsWith("k8s:enc:aesgcm:v1:c:");
        assertThat(stored(encryption, "", "rangeallocations")).isEqualTo(text(PLAIN));
        assertThat(stored(encryption, "", "apiserveripinfo")).isEqualTo(text(PLAIN));
    }

    @Test
    void aGeneratedKeyIsPrivateAndKept() throws IOException {
        GeneratedKeyFile.createIfAbsent(file);
        byte[] stored = open().transformer(SECRETS).toStorage(KEY, PLAIN);
        GeneratedKeyFile.createIfAbsent(file);

        assertThat(text(stored)).startsWith("k8s:enc:secretbox:");
        assertThat(open().transformer(SECRETS).fromStorage(KEY, stored).value()).isEqualTo(PLAIN);
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));

        Files.delete(file);
        GeneratedKeyFile.createIfAbsent(file);
        assertThatThrownBy(() -> open().transformer(SECRETS).fromStorage(KEY, stored))
                .isInstanceOf(IOException.class);
    }

    /// @param rules none for the file as it is
    private ConfiguredEncryption open(String... rules) throws IOException {
        if (rules.length > 0) {
            write(rules);
        }
        return closer.add(
                new ConfiguredEncryption(() -> EncryptionFile.read(file), false, metrics));
    }

    private void write(String... rules) throws IOException {
        Files.writeString(
                file,
                "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources: "
                        + List.of(rules));
    }

    private static String rule(String resources, String... providers) {
        return "{resources: [%s], providers: %s}".formatted(resources, List.of(providers));
    }

    /// @param names of one letter, from which the keys follow
    private static String provider(String algorithm, String... names) {
        List<String> keys =
                Stream.of(names)
                        .map(name -> "{name: %s, secret: '%s='}".formatted(name, name.repeat(43)))
                        .toList();
        return "{%s: {keys: %s}}".formatted(algorithm, keys);
    }

    private static String stored(Encryption encryption, String group, String resource) {
        return text(
                encryption.transformer(new GroupResource(group, resource)).toStorage(KEY, PLAIN));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}

package io.leme.gateway.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.encryption.kms.FakeKmsPlugin;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.telemetry.EncryptionMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.meta.GroupResource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// Reads what kube-apiserver has stored, and writes the same bytes from the same random ones.
class RecordedValuesTest {
    private static final String CONFIGURATION =
            """
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
            - resources: [configmaps]
              providers:
              - aescbc: {keys: [{name: cbc, secret: YSB0ZXN0IGtleSBvZiB0aGlydHktdHdvIGJ5dGVzLi4=}]}
            - resources: [serviceaccounts]
              providers:
              - aesgcm: {keys: [{name: gcm, secret: YSBzaG9ydCB0ZXN0IGtleQ==}]}
            - resources: [widgets.example.com]
              providers:
              - aesgcm: {keys: [{name: custom, secret: YSB0ZXN0IGtleSBvZiAyNCBieXRlcy4u}]}
            - resources: [limitranges]
              providers:
              - identity: {}
            - resources: [secrets]
              providers:
              - kms: {apiVersion: v2, name: fake, timeout: 30s, endpoint: "unix://SOCKET"}
            - resources: ["*.*"]
              providers:
              - secretbox:
                  keys: [{name: box, secret: YW5vdGhlciB0ZXN0IGtleSBvZiAzMiBieXRlcy4uLi4=}]
            """;

    @TempDir Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "recorded-values.csv")
    void theBytesAreThoseOfKubeApiserver(String name, String key, String random, String value)
            throws IOException {
        String[] parts = (name + (name.contains(".") ? "" : ".")).split("\\.", 2);
        var resource = new GroupResource(parts[1], parts[0]);
        byte[] stored = Base64.getDecoder().decode(value);
        try (var closer = new Closer()) {
            String socket = folder.resolve("s").toString();
            closer.add(new FakeKmsPlugin(socket));
            EncryptionConfig config = configuration(resource, socket);

            ValueTransformer.Plain read =
                    closer.add(open(config, new SecureRandom()))
                            .transformer(resource)
                            .fromStorage(key, stored);
            byte[] written =
                    closer.add(open(config, new Replay(HexFormat.of().parseHex(random))))
                            .transformer(resource)
                            .toStorage(key, read.value());

            assertThat(new String(read.value(), StandardCharsets.ISO_8859_1))
                    .contains("opensesame");
            assertThat(read.stale()).isFalse();
            assertThat(written).isEqualTo(stored);
        }
    }

    /// Leaves the plugin out where it is not needed, because it would take random bytes.
    private EncryptionConfig configuration(GroupResource resource, String socket)
            throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("encryption.yaml"), CONFIGURATION.replace("SOCKET", socket));
        List<EncryptionConfig.Rule> rules =
                EncryptionFile.read(file).rules().stream()
                        .filter(rule ->
                                rule.resources().contains(resource)
                                        || !(rule.providers().getFirst()
                                                instanceof EncryptionConfig.Entry.Kms))
                        .toList();
        return new EncryptionConfig(rules, "");
    }

    private static ActiveProviders open(EncryptionConfig config, SecureRandom random)
            throws IOException {
        return new ActiveProviders(
                config,
                random,
                new EncryptionMetrics(new RequestMetrics(() -> 0), "a", InstantSource.system()),
                () -> {});
    }

    /// Returns given bytes in place of random ones.
    private static final class Replay extends SecureRandom {
        private static final long serialVersionUID = 1L;

        private final transient ByteBuffer bytes;

        Replay(byte[] bytes) {
            this.bytes = ByteBuffer.wrap(bytes);
        }

        @Override
        public void nextBytes(byte[] next) {
            bytes.get(next);
        }
    }
}

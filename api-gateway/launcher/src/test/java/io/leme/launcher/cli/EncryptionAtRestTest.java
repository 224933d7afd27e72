package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.kv.ByteSequence;
import io.leme.common.file.DurableFiles;
import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.Eventually;
import io.leme.fixtures.Promised;
import io.leme.gateway.config.EncryptionSettings;
import io.leme.gateway.encryption.Encryption;
import io.leme.gateway.encryption.EncryptionFile;
import io.leme.gateway.encryption.GeneratedKeyFile;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.gateway.telemetry.Samples;
import io.leme.machinery.meta.GroupResource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A gateway with `--encryption-provider-config`, and what its store then holds.
@Tag("server")
class EncryptionAtRestTest {
    private static final String NAMESPACE = "/api/v1/namespaces/default";
    private static final String SECRETS = NAMESPACE + "/secrets";
    private static final String MAPS = NAMESPACE + "/configmaps";
    private static final String KEY = "/registry/secrets/default/a";

    /// Without repetitions, so that compression leaves them as they are.
    private static final String PASSWORD = "Zq7xK2vR9mWb4TfJ8nLc3YhD";

    private static final String PUBLIC = "Pa5sG1eU6oXi0BkM7tNw2CyH";

    @AutoClose private final Closer closer = new Closer();

    @TempDir Path folder;

    @Test
    void noPlainSecretIsInTheLogTheStateOrASnapshot() throws Exception {
        Path file = folder.resolve("encryption.yaml");
        GeneratedKeyFile.createIfAbsent(file);
        TestStore store = closer.add(new TestStore(folder.resolve("store")));
        ConfiguredGateway gateway =
                closer.add(gateway(store, "--encryption-provider-config=" + file));
        gateway.create(SECRETS, object("stringData", PASSWORD));
        gateway.create(MAPS, object("data", PUBLIC));
        assertThat(gateway.send("PATCH", SECRETS + "/a", "{\"immutable\": true}").statusCode())
                .isEqualTo(200);
        assertThat(gateway.get(SECRETS).body()).contains(base64(PASSWORD));
        assertThat(stored(store, KEY)).startsWith("k8s:enc:secretbox:v1:key1:");
        requireMetrics(gateway);

        Path snapshot = folder.resolve("snapshot.db");
        store.saveSnapshot(snapshot);
        closer.close();

        assertThat(filesWith(PUBLIC))
                .contains("snapshot.db")
                .anyMatch(name -> name.startsWith("log_"))
                .anyMatch(name -> name.endsWith(".sst"));
        assertThat(filesWith(PASSWORD)).isEmpty();
        assertThat(filesWith(base64(PASSWORD))).isEmpty();
    }

    /// Shares the gateway of the test above, because a start takes seconds.
    private static void requireMetrics(ConfiguredGateway gateway) throws Exception {
        gateway.get(NAMESPACE + "/pods/a/status");
        gateway.get(NAMESPACE + "/pods/a/madeup");
        assertThat(gateway.get("/metrics").body())
                .contains("subresource=\"status\"")
                .doesNotContain("madeup");

        assertThat(gateway.get("/readyz").body()).isEqualTo("ok");
        var samples = new Samples(gateway.get("/metrics").body());
        for (String name :
                List.of(
                        "apiserver_storage_transformation_operations_total",
                        "apiserver_request_sli_duration_seconds_count",
                        "etcd_request_duration_seconds_count",
                        "apiserver_resource_objects")) {
            assertThat(samples.sum(name, "resource=secrets")).as(name).isPositive();
        }
        for (String name :
                List.of(
                        "apiserver_client_certificate_expiration_seconds_count",
                        "apiserver_current_inflight_requests",
                        "kubernetes_build_info",
                        "process_cpu_seconds_total",
                        "workqueue_adds_total")) {
            assertThat(samples.sum(name)).as(name).isPositive();
        }
        assertThat(
                        new Samples(gateway.get("/metrics/slis").body())
                                .sum("kubernetes_healthcheck", "name=etcd", "type=readyz"))
                .isEqualTo(1);
    }

    @Test
    void aReloadMakesValuesReadableAndUpdatesThenUseTheFirstKey() throws Exception {
        TestStore store = closer.add(new TestStore(folder.resolve("store")));
        Path file = folder.resolve("encryption.yaml");
        String old = "aescbc: {keys: [{name: old, secret: " + base64(PUBLIC) + "}]}";
        configure(file, old);
        storeSecret(store, file);
        configure(file, "identity: {}");
        ConfiguredGateway gateway =
                closer.add(
                        gateway(
                                store,
                                "--encryption-provider-config=" + file,
                                "--encryption-provider-config-automatic-reload"));
        gateway.create(MAPS, object("data", PUBLIC));
        assertThat(gateway.get("/readyz/kms-providers").body()).isEqualTo("ok");
        assertThat(gateway.get(SECRETS).body()).contains(KEY, "k8s:enc:aescbc:v1:old:");

        configure(
                file,
                "aesgcm: {keys: [{name: new, secret: "
                        + base64(PUBLIC)
                        + "}]}, identity: {}, "
                        + old);
        Eventually.assertEventually(
                Promised.ENCRYPTION_RELOAD,
                () ->
                        assertThat(gateway.get(SECRETS + "?resourceVersion=0").body())
                                .contains(base64(PASSWORD)));

        replace(gateway, SECRETS);
        String rewritten = stored(store, KEY);
        assertThat(rewritten).startsWith("k8s:enc:aesgcm:v1:new:");
        replace(gateway, SECRETS);
        assertThat(stored(store, KEY)).isEqualTo(rewritten);

        // The cache has read this one before the reload.
        replace(gateway, MAPS);
        assertThat(stored(store, "/registry/configmaps/default/a"))
                .startsWith("k8s:enc:aesgcm:v1:new:");
    }

    private static void storeSecret(TestStore store, Path file) {
        String secret =
                """
                {"kind":"Secret","apiVersion":"v1","metadata":{"name":"a","namespace":"default",\
                "uid":"1","creationTimestamp":"2020-01-01T00:00:00Z"},"data":{"k":"%s"},\
                "type":"Opaque"}\
                """
                        .formatted(base64(PASSWORD));
        var settings = new EncryptionSettings(Optional.of(file), false);
        try (Encryption encryption =
                EncryptionFile.open(
                        settings, new RequestMetrics(() -> 0), () -> "a", InstantSource.system())) {
            byte[] value =
                    encryption
                            .transformer(new GroupResource("", "secrets"))
                            .toStorage(KEY, secret.getBytes(StandardCharsets.UTF_8));
            store.client().kv().put(ByteSequence.utf8(KEY), ByteSequence.wrap(value));
        }
    }

    private static void replace(ConfiguredGateway gateway, String collection) throws Exception {
        String object = gateway.get(collection + "/a").body();
        assertThat(gateway.send("PUT", collection + "/a", object).statusCode()).isEqualTo(200);
    }

    private static void configure(Path file, String providers) {
        DurableFiles.writeSecret(
                file,
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets, configmaps], providers: [%s]}]
                """
                        .formatted(providers));
    }

    private ConfiguredGateway gateway(TestStore store, String... flags) throws Exception {
        return new ConfiguredGateway(folder.resolve("gateway"), store.endpoint(), flags);
    }

    private static String object(String field, String value) {
        return "{\"metadata\": {\"name\": \"a\"}, \"%s\": {\"k\": \"%s\"}}".formatted(field, value);
    }

    private static String stored(TestStore store, String key) {
        return new String(
                store.client()
                        .kv()
                        .get(ByteSequence.utf8(key))
                        .kvs()
                        .getFirst()
                        .value()
                        .toByteArray(),
                StandardCharsets.ISO_8859_1);
    }

    private List<String> filesWith(String text) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    names.add(file.getFileName().toString());
                }
            }
        }
        return names;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}

package io.leme.gateway.encryption.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.leme.common.lifecycle.Closer;
import io.leme.common.protobuf.RawProtobuf;
import io.leme.fixtures.Eventually;
import io.leme.gateway.encryption.cipher.AesGcm;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.telemetry.EncryptionMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.gateway.telemetry.Samples;
import io.leme.machinery.meta.status.ApiException;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KmsTransformerTest {
    private static final String KEY = "/registry/secrets/default/a";
    private static final byte[] PLAIN = "the password".getBytes(StandardCharsets.UTF_8);
    private static final String CACHE_MISSES =
            "apiserver_storage_envelope_transformation_cache_misses_total";
    private static final Duration PATIENT = Duration.ofSeconds(30);

    private final Closer closer = new Closer();
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger announcements = new AtomicInteger();
    private final RequestMetrics scraped = new RequestMetrics(() -> 0);
    private final EncryptionMetrics metrics =
            new EncryptionMetrics(scraped, "abc", InstantSource.system());
    private String socket = "";
    private FakeKmsPlugin plugin;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        socket = folder.resolve("s").toString();
        plugin = closer.add(new FakeKmsPlugin(socket));
    }

    @AfterEach
    void stop() {
        closer.close();
    }

    @Test
    void thePluginIsCalledOnceForEachSeed() throws IOException {
        KmsTransformer writer = open(PATIENT);
        List<byte[]> values = List.of(writer.toStorage(KEY, PLAIN), writer.toStorage(KEY, PLAIN));
        assertThat(writer.fromStorage(KEY, values.getFirst()).value()).isEqualTo(PLAIN);
        assertThat(plugin.encryptions).hasValue(1);
        assertThat(plugin.decryptions).hasValue(0);

        KmsTransformer other = open(PATIENT);
        for (byte[] value : values) {
            ValueTransformer.Plain read = other.fromStorage(KEY, value);
            assertThat(read.value()).isEqualTo(PLAIN);
            assertThat(read.stale()).isFalse();
        }
        assertThat(plugin.decryptions).hasValue(1);
        assertThat(new Samples(scraped.scrape()).sum(CACHE_MISSES)).isEqualTo(1);
    }

    @Test
    void aNewKeyOfThePluginMakesOlderValuesStale() throws IOException {
        KmsTransformer kms = open(PATIENT);
        byte[] old = kms.toStorage(KEY, PLAIN);

        plugin.keyId = "key-2";
        assertThat(checkAfter(kms, Duration.ofSeconds(21))).isEmpty();

        assertThat(kms.fromStorage(KEY, old).value()).isEqualTo(PLAIN);
        assertThat(kms.fromStorage(KEY, old).stale()).isTrue();
        assertThat(kms.fromStorage(KEY, kms.toStorage(KEY, PLAIN)).stale()).isFalse();
    }

    @Test
    void metricsTellWhichKeysAreInUse() throws IOException {
        KmsTransformer kms = open(PATIENT);
        byte[] old = kms.toStorage(KEY, PLAIN);
        for (String next : List.of("abc", "", "x".repeat(2000))) {
            plugin.keyId = next;
            var _ = checkAfter(kms, Duration.ofSeconds(21));
            var _ = kms.toStorage(KEY, kms.fromStorage(KEY, old).value());
        }

        var samples = new Samples(scraped.scrape());
        String prefix = "apiserver_envelope_encryption_";
        String abc = "=sha256:ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
        String key = "key_id_hash" + abc;
        assertThat(
                        samples.sum(
                                prefix + "key_id_hash_total",
                                "transformation_type=to_storage",
                                key,
                                "apiserver_id_hash" + abc))
                .isEqualTo(3);
        assertThat(
                        samples.sum(
                                prefix + "key_id_hash_total",
                                "transformation_type=from_storage",
                                "key_id_hash=" + EncryptionMetrics.hash("key-1")))
                .isEqualTo(3);
        assertThat(samples.sum(prefix + "key_id_hash_last_timestamp_seconds", key)).isPositive();
        assertThat(samples.sum(prefix + "key_id_hash_status_last_timestamp_seconds", key))
                .isPositive();
        assertThat(samples.sum(prefix + "invalid_key_id_from_status_total", "error=empty"))
                .isEqualTo(1);
        assertThat(samples.sum(prefix + "invalid_key_id_from_status_total", "error=too_long"))
                .isEqualTo(1);
        assertThat(samples.sum(prefix + "dek_source_cache_size")).isEqualTo(2);
    }

    @Test
    void onlyTheRecentlyUsedKeysHaveSeries() {
        for (int i = 0; i < 150; i++) {
            metrics.keyIds().recordRead("fake", "key-" + i);
            metrics.keyIds().recordRead("fake", "steady");
        }

        assertThat(
                        new Samples(scraped.scrape())
                                .sum("apiserver_envelope_encryption_key_id_hash_total"))
                .isEqualTo(99 + 150);
    }

    @Test
    void valuesWithAPlainKeyAreReadAndStale() throws IOException {
        byte[] secret = new byte[32];
        var object =
                RawProtobuf.EMPTY
                        .with(
                                1,
                                ByteString.copyFrom(
                                        AesGcm.withKey(secret, new SecureRandom())
                                                .encrypt(KEY, PLAIN)))
                        .with(2, "key-1")
                        .with(3, FakeKmsPlugin.xor(ByteString.copyFrom(secret), "key-1"))
                        .with(
                                4,
                                new TreeMap<>(
                                        Map.of(
                                                plugin.annotationName,
                                                ByteString.copyFromUtf8("xor"))));

        ValueTransformer.Plain read = open(PATIENT).fromStorage(KEY, object.toByteArray());

        assertThat(read.value()).isEqualTo(PLAIN);
        assertThat(read.stale()).isTrue();
    }

    @Test
    void writesOutlastAnAbsentPluginForThreeMinutesAndResumeWithIt() throws IOException {
        KmsTransformer kms = open(Duration.ofMillis(200));
        Eventually.eventually(() -> checkAfter(kms, Duration.ofSeconds(21)).isEmpty());
        plugin.close();

        assertThat(checkAfter(kms, Duration.ofMinutes(2)).orElseThrow())
                .contains("failed to perform status section");
        byte[] stored = kms.toStorage(KEY, PLAIN);
        nanos.addAndGet(Duration.ofSeconds(61).toNanos());
        assertThatThrownBy(() -> kms.toStorage(KEY, PLAIN))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("has not confirmed its key");
        assertThat(kms.fromStorage(KEY, stored).value()).isEqualTo(PLAIN);

        closer.add(new FakeKmsPlugin(socket));
        Eventually.eventually(() -> checkAfter(kms, Duration.ofSeconds(4)).isEmpty());
        assertThat(kms.fromStorage(KEY, kms.toStorage(KEY, PLAIN)).value()).isEqualTo(PLAIN);
    }

    @Test
    void onlyAHealthyPluginCanDeclareAValueUnreadable() throws IOException {
        byte[] stored = open(PATIENT).toStorage(KEY, PLAIN);
        KmsTransformer kms = open(PATIENT);

        plugin.decryption = Status.UNAVAILABLE;
        assertThatThrownBy(() -> kms.fromStorage(KEY, stored)).isInstanceOf(ApiException.class);

        plugin.decryption = Status.UNKNOWN;
        plugin.health = "the key service is down";
        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        assertThatThrownBy(() -> kms.fromStorage(KEY, stored)).isInstanceOf(ApiException.class);

        plugin.decryption = Status.OK;
        assertThat(kms.fromStorage(KEY, stored).value()).isEqualTo(PLAIN);
    }

    @Test
    void aRefusedSeedIsOfferedAgainInTheBackground() throws IOException {
        byte[] stored = open(PATIENT).toStorage(KEY, PLAIN);
        KmsTransformer kms = open(PATIENT);
        plugin.decryption = Status.UNKNOWN.withDescription("no such key");
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> kms.fromStorage(KEY, stored))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("code = Unknown desc = no such key");
        }
        assertThat(plugin.decryptions).hasValue(1);
        kms.poll();
        assertThat(announcements).hasValue(0);

        plugin.decryption = Status.OK;
        kms.poll();

        assertThat(announcements).hasValue(1);
        assertThat(kms.fromStorage(KEY, stored).value()).isEqualTo(PLAIN);
    }

    @Test
    void nothingIsWrittenWithASeedThatKubeApiserverWouldRefuse() throws IOException {
        plugin.annotationName = "unqualified";
        KmsTransformer kms = open(PATIENT);
        assertThat(kms.fault().orElseThrow()).contains("not a fully qualified domain name");

        plugin.annotationName = "cipher.example.com";
        plugin.encryptionKeyId = Optional.of("key-9");
        assertThat(checkAfter(kms, Duration.ofSeconds(4)).orElseThrow())
                .contains("another key than its status");

        plugin.keyId = "k".repeat(1025);
        assertThat(checkAfter(kms, Duration.ofSeconds(4)).orElseThrow())
                .contains("keyID is 1025 bytes");

        assertThatThrownBy(() -> kms.toStorage(KEY, PLAIN)).isInstanceOf(ApiException.class);
    }

    @Test
    void theVersionOfAPluginMustBeKnownAndStay() throws IOException {
        plugin.version = "v1";
        KmsTransformer kms = open(PATIENT);
        assertThat(kms.fault().orElseThrow()).contains("expected KMSv2 API version v2, got v1");
        plugin.version = "v2beta1";
        assertThat(checkAfter(kms, Duration.ofSeconds(4))).isEmpty();
        plugin.version = "v2";
        assertThat(checkAfter(kms, Duration.ofSeconds(21)).orElseThrow())
                .contains("should not change");
    }

    @Test
    void noDamagedValueIsRead() throws IOException {
        KmsTransformer kms = open(PATIENT);
        byte[] stored = kms.toStorage(KEY, PLAIN);
        int dataEnd = 2 + stored[1];
        for (int i = 0; i < dataEnd; i++) {
            byte[] changed = stored.clone();
            changed[i] ^= 1;
            assertThatThrownBy(() -> kms.fromStorage(KEY, changed)).isInstanceOf(IOException.class);
        }
        for (int i = 0; i < stored.length; i++) {
            byte[] cut = Arrays.copyOf(stored, i);
            assertThatThrownBy(() -> kms.fromStorage(KEY, cut)).isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> kms.fromStorage(KEY + "b", stored))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aPluginMayListenOnAnAbstractSocket() throws IOException {
        Assumptions.assumeTrue(Epoll.isAvailable());
        socket = "@leme-" + UUID.randomUUID();
        closer.add(new FakeKmsPlugin(socket));

        assertThat(open(PATIENT).fault()).isEmpty();
    }

    private Optional<String> checkAfter(KmsTransformer kms, Duration time) {
        nanos.addAndGet(time.toNanos());
        return kms.fault();
    }

    private KmsTransformer open(Duration timeout) throws IOException {
        return closer.add(
                new KmsTransformer(
                        new KmsEndpoint("fake", socket, timeout),
                        new SecureRandom(),
                        nanos::get,
                        metrics,
                        announcements::incrementAndGet));
    }
}

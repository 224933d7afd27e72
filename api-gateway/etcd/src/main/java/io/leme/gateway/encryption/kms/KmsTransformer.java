package io.leme.gateway.encryption.kms;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.UncheckedExecutionException;
import io.leme.common.protobuf.RawProtobuf;
import io.leme.gateway.encryption.cipher.AesGcm;
import io.leme.gateway.encryption.cipher.ValueCipher;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.telemetry.EncryptionMetrics;
import io.leme.machinery.codec.WireBuffer;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads and writes the values of one plugin, without their prefix. Thread-safe.
public final class KmsTransformer implements ValueTransformer, AutoCloseable {
    /// A plugin that fails is asked at this interval.
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    /// A healthy plugin is asked by the first poll after this time.
    private static final Duration STATUS_LIFETIME = Duration.ofSeconds(55);

    /// A health check asks it earlier.
    private static final Duration HEALTH_LIFETIME = Duration.ofSeconds(20);

    /// There is one seed for each start of an API server and each key; this holds about 4,000.
    private static final long MAX_CACHE_BYTES = 16 << 20;

    /// A key and its idle ciphers.
    private static final int CACHE_ENTRY_BYTES = 4096;

    private static final Duration CACHE_LIFETIME = Duration.ofHours(24);

    private static final int MAX_REFUSALS = 64;
    private static final Logger LOG = LoggerFactory.getLogger(KmsTransformer.class);

    private final String name;
    private final KmsPlugin plugin;
    private final KmsProbe probe;
    private final SecureRandom random;
    private final EncryptionMetrics metrics;
    private final Runnable onNewKeys;
    private final PeriodicTask polling;

    /// The seeds that the plugin does not decrypt, with its error. Reads don't ask for them again.
    private final Map<SealedKey, String> refusals = new ConcurrentHashMap<>();

    private final Cache<SealedKey, ValueCipher> ciphers =
            CacheBuilder.newBuilder()
                    .concurrencyLevel(1)
                    .maximumWeight(MAX_CACHE_BYTES)
                    .<SealedKey, ValueCipher>weigher(
                            (key, _) -> CACHE_ENTRY_BYTES + key.sizeBytes())
                    .expireAfterWrite(CACHE_LIFETIME)
                    .build();

    /// Asks the plugin once. If it does not answer, values can be written as soon as it does.
    ///
    /// @param onNewKeys runs when values that were unreadable may have become readable
    /// @throws IOException if the system has no sockets of this kind
    public KmsTransformer(
            KmsEndpoint endpoint,
            SecureRandom random,
            LongSupplier nanoTime,
            EncryptionMetrics metrics,
            Runnable onNewKeys)
            throws IOException {
        this.name = endpoint.name();
        this.plugin = new KmsPlugin(new KmsChannel(endpoint, metrics));
        this.probe = new KmsProbe(name, plugin, random, nanoTime, metrics.keyIds());
        this.random = random;
        this.metrics = metrics;
        this.onNewKeys = onNewKeys;
        var _ = fault();
        showCacheSize();
        this.polling = PeriodicTask.start("kms-status", POLL_INTERVAL, this::poll);
    }

    /// The error of the plugin; empty if it is healthy. May wait for two of its calls.
    public Optional<String> fault() {
        return probe.fault(HEALTH_LIFETIME);
    }

    @Override
    public byte[] toStorage(String key, byte[] plain) {
        KmsProbe.Seed seed = probe.seedForWrites();
        byte[] data = seed.cipher().encrypt(key, plain);
        metrics.keyIds().recordWrite(name, seed.sealed().keyId());
        var object = new WireBuffer(data.length + seed.fields().length + 32);
        object.bytes(SealedKey.DATA_FIELD, data);
        object.raw(seed.fields(), 0, seed.fields().length);
        return object.toArray();
    }

    @Override
    public Plain fromStorage(String key, byte[] stored) throws IOException {
        RawProtobuf object = RawProtobuf.parse(stored);
        SealedKey sealed = SealedKey.of(object);
        byte[] data = object.bytes(SealedKey.DATA_FIELD).toByteArray();
        if (data.length == 0) {
            throw new IOException("encrypted data is empty");
        }
        KmsProbe.Seed own = probe.seed();
        ValueCipher cipher =
                own != null && own.sealed().equals(sealed) ? own.cipher() : cipher(sealed);
        metrics.keyIds().recordRead(name, sealed.keyId());
        boolean stale =
                sealed.type() != SealedKey.SEED
                        || own == null
                        || !own.sealed().keyId().equals(sealed.keyId());
        return new Plain(cipher.decrypt(key, data), stale);
    }

    private ValueCipher cipher(SealedKey sealed) throws IOException {
        String refusal = refusals.get(sealed);
        if (refusal != null) {
            throw new IOException(refusal);
        }
        return load(sealed);
    }

    /// Concurrent reads of one seed share a call of the plugin.
    private ValueCipher load(SealedKey sealed) throws IOException {
        try {
            ValueCipher cipher = ciphers.get(sealed, () -> open(sealed));
            showCacheSize();
            return cipher;
        } catch (ExecutionException | UncheckedExecutionException failed) {
            switch (failed.getCause()) {
                case KmsFailure call -> throw refusal(sealed, call);
                case IOException invalid -> throw invalid;
                case null, default ->
                        throw new IllegalStateException(
                                "KMS provider " + name + " has failed", failed);
            }
        }
    }

    /// Plugins report an absent key service and an unknown key with the same code, so only a
    /// healthy one makes a value unreadable.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException if the plugin is not healthy
    private IOException refusal(SealedKey sealed, KmsFailure call) {
        String text =
                "failed to decrypt DEK with KMS provider " + name + ", error: " + call.getMessage();
        if (!call.isRefusal() || probe.fault(Duration.ofSeconds(1)).isPresent()) {
            throw ApiErrors.internal(text);
        }
        if (refusals.size() < MAX_REFUSALS) {
            refusals.put(sealed, text);
        }
        return new IOException(text, call);
    }

    /// Checks the plugin, and offers it the refused seeds again: it may have been throttled, or
    /// have got a key back.
    void poll() {
        showCacheSize();
        if (probe.fault(STATUS_LIFETIME).isPresent()) {
            return;
        }
        boolean healed = false;
        for (SealedKey sealed : List.copyOf(refusals.keySet())) {
            try {
                var _ = load(sealed);
                refusals.remove(sealed);
                healed = true;
            } catch (IOException | ApiException again) {
                LOG.debug("KMS provider {} still refuses a seed: {}", name, again.getMessage());
            }
        }
        if (healed) {
            onNewKeys.run();
        }
    }

    private void showCacheSize() {
        metrics.keyIds().showCacheSize(name, ciphers.size() + (probe.seed() == null ? 0 : 1));
    }

    private ValueCipher open(SealedKey sealed) throws IOException {
        sealed.requireValid();
        metrics.recordCacheMiss();
        byte[] secret = plugin.decrypt(sealed);
        if (sealed.type() == SealedKey.SEED && secret.length >= AesGcm.SEED_BYTES) {
            return AesGcm.withSeed(secret, random);
        }
        if (sealed.type() == SealedKey.KEY && AesGcm.KEY_SIZES.contains(secret.length)) {
            return AesGcm.withKey(secret, random);
        }
        throw new IOException(
                "KMS provider %s has returned a key of %d bytes".formatted(name, secret.length));
    }

    @Override
    public void close() {
        polling.close();
        plugin.channel().close();
    }
}

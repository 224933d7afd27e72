package io.leme.gateway.encryption.kms;

import io.leme.gateway.encryption.cipher.AesGcm;
import io.leme.gateway.encryption.cipher.ValueCipher;
import io.leme.gateway.telemetry.KeyIdMetrics;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks a plugin for its status, and makes a new seed whenever the plugin has another key.
///
/// Threads: any; one asks at a time. Reading the seed never waits.
final class KmsProbe {
    /// A seed is used for this long after the plugin has last named its key. So the gateway
    /// outlasts a restart of the plugin, but does not go on for long with a key that was replaced.
    static final Duration SEED_LIFETIME = Duration.ofMinutes(3);

    private static final Duration FAULT_LIFETIME = Duration.ofSeconds(3);
    private static final Set<String> VERSIONS = Set.of("v2", "v2beta1");
    private static final Logger LOG = LoggerFactory.getLogger(KmsProbe.class);

    private final String name;
    private final KmsPlugin plugin;
    private final SecureRandom random;
    private final LongSupplier nanoTime;
    private final KeyIdMetrics metrics;
    private volatile @Nullable Seed seed;
    private @Nullable Result last;
    private String version = "";

    /// The seed that encrypts new values.
    ///
    /// @param fields of `sealed`, encoded
    /// @param confirmedNanos when the plugin has last named its key
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares seeds.
    record Seed(SealedKey sealed, byte[] fields, ValueCipher cipher, long confirmedNanos) {}

    private record Result(Optional<String> fault, long nanos) {}

    KmsProbe(
            String name,
            KmsPlugin plugin,
            SecureRandom random,
            LongSupplier nanoTime,
            KeyIdMetrics metrics) {
        this.name = name;
        this.plugin = plugin;
        this.random = random;
        this.nanoTime = nanoTime;
        this.metrics = metrics;
    }

    /// The newest seed, even if it has expired; null before the plugin has answered.
    @Nullable Seed seed() {
        return seed;
    }

    /// @throws io.leme.machinery.meta.status.ApiException if there is none, or it has expired
    Seed seedForWrites() {
        Seed current = seed;
        if (current == null) {
            throw ApiErrors.internal("KMS provider " + name + " has not encrypted a seed yet");
        }
        if (nanoTime.getAsLong() - current.confirmedNanos() > SEED_LIFETIME.toNanos()) {
            throw ApiErrors.internal(
                    "KMS provider %s has not confirmed its key for %d minutes"
                            .formatted(name, SEED_LIFETIME.toMinutes()));
        }
        return current;
    }

    /// The error of the plugin; empty if it is healthy.
    ///
    /// @param maxAge of a good result that is used again; a bad one is used for a few seconds
    synchronized Optional<String> fault(Duration maxAge) {
        Result before = last;
        if (before != null) {
            Duration lifetime = before.fault().isEmpty() ? maxAge : FAULT_LIFETIME;
            if (nanoTime.getAsLong() - before.nanos() < lifetime.toNanos()) {
                return before.fault();
            }
        }
        Optional<String> fault = ask();
        // A request that was cancelled has learned nothing about the plugin.
        if (!Thread.currentThread().isInterrupted()) {
            last = new Result(fault, nanoTime.getAsLong());
            if (!fault.equals(before == null ? Optional.empty() : before.fault())) {
                fault.ifPresentOrElse(
                        text -> LOG.warn("{}", text),
                        () -> LOG.info("KMS provider {} is healthy", name));
            }
        }
        return fault;
    }

    private Optional<String> ask() {
        KmsPlugin.State state;
        try {
            state = plugin.status();
        } catch (KmsFailure e) {
            return Optional.of(
                    ("failed to perform status section of the healthz check for KMS"
                                    + " Provider %s, error: %s")
                            .formatted(name, e.getMessage()));
        }
        List<String> problems = problems(state);
        try {
            requireKeyId(state.keyId());
            follow(state.keyId());
        } catch (IOException e) {
            problems.add("failed to rotate DEK: " + e.getMessage());
        }
        return problems.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "kmsv2 Provider %s is not healthy, error: %s"
                                .formatted(name, String.join(", ", problems)));
    }

    private void requireKeyId(String keyId) throws IOException {
        try {
            SealedKey.requireKeyId(keyId);
        } catch (IOException invalid) {
            metrics.recordInvalidStatus(name, keyId);
            throw invalid;
        }
        metrics.recordStatus(name, keyId);
    }

    private List<String> problems(KmsPlugin.State state) {
        List<String> problems = new ArrayList<>();
        if (!state.health().equals("ok")) {
            problems.add("got unexpected healthz status: " + state.health());
        }
        if (!VERSIONS.contains(state.version())) {
            problems.add("expected KMSv2 API version v2, got " + state.version());
        } else if (version.isEmpty()) {
            version = state.version();
        } else if (!version.equals(state.version())) {
            problems.add(
                    ("KMSv2 API version should not change after the initial status"
                                    + " response version %s, got %s")
                            .formatted(version, state.version()));
        }
        return problems;
    }

    private void follow(String keyId) throws IOException {
        long now = nanoTime.getAsLong();
        Seed current = seed;
        if (current != null && current.sealed().keyId().equals(keyId)) {
            seed = new Seed(current.sealed(), current.fields(), current.cipher(), now);
            return;
        }
        byte[] fresh = new byte[AesGcm.SEED_BYTES];
        random.nextBytes(fresh);
        SealedKey sealed = plugin.encrypt(fresh);
        sealed.requireValid();
        if (!sealed.keyId().equals(keyId)) {
            throw new IOException("the plugin encrypts with another key than its status names");
        }
        seed = new Seed(sealed, sealed.toFields(), AesGcm.withSeed(fresh, random), now);
        if (current != null) {
            LOG.info("KMS provider {} has a new key, which all writes use from now on", name);
        }
    }
}

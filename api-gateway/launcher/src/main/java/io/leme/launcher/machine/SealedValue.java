package io.leme.launcher.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Operation;
import io.leme.client.kv.Projection;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.Txn;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;

/// A secret of the cluster in one key of the store, encrypted under a key that is derived from that
/// of the CA. So every machine opens it, also one that is restored with a copy of `pki/`, but no
/// reader of the store or of a snapshot.
///
/// Threads: one at a time.
final class SealedValue<T extends Record> {
    /// Leaves room in a request of the default size.
    private static final int MAX_BYTES = 1 << 20;

    private final LemeClient client;
    private final ByteSequence key;
    private final Class<T> type;
    private final SecureRandom random;
    private Optional<Version<T>> last = Optional.empty();
    private long lastKeyGeneration;

    /// @param id changes with the content, and not when that is sealed again
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    record Stored(String id, long keyGeneration, byte[] nonce, byte[] sealed) {}

    /// @param content empty if it is sealed under another CA
    record Version<T>(String id, long revision, long keyGeneration, Optional<T> content) {
        /// A machine that is a step behind in a replacement of the CA must not undo the others'
        /// work.
        boolean needsSealing(ClusterKeys keys) {
            return keyGeneration < keys.generation()
                    || (keyGeneration == keys.generation() && content.isEmpty());
        }
    }

    SealedValue(LemeClient client, String key, Class<T> type, SecureRandom random) {
        this.client = client;
        this.key = ByteSequence.utf8(key);
        this.type = type;
        this.random = random;
    }

    /// Reads the value only if it has changed.
    Optional<Version<T>> read(ClusterKeys keys) throws IOException {
        Optional<Long> revision =
                client.kv()
                        .range(
                                KeyRange.single(key),
                                RangeOptions.standard().withProjection(Projection.KEYS_ONLY))
                        .first()
                        .map(KeyValue::modRevision);
        boolean opens = last.flatMap(Version::content).isPresent();
        if (!revision.equals(last.map(Version::revision))
                || (!opens && lastKeyGeneration != keys.generation())) {
            Optional<KeyValue> found = client.kv().get(key).first();
            last = found.isEmpty() ? Optional.empty() : Optional.of(open(found.get(), keys));
            lastKeyGeneration = keys.generation();
        }
        return last;
    }

    private Version<T> open(KeyValue found, ClusterKeys keys) throws IOException {
        Stored stored = RecordJson.read(found.value().toUtf8(), Stored.class, key.toUtf8());
        Optional<T> content;
        try {
            byte[] plain = cipher(Cipher.DECRYPT_MODE, keys, stored.nonce).doFinal(stored.sealed);
            content = Optional.of(RecordJson.read(new String(plain, UTF_8), type, key.toUtf8()));
        } catch (AEADBadTagException _) {
            content = Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IOException(key.toUtf8() + " is malformed", e);
        }
        return new Version<>(stored.id, found.modRevision(), stored.keyGeneration, content);
    }

    /// Replaces the version that was read last.
    ///
    /// @return false if another machine has replaced it first
    boolean write(T content, ClusterKeys keys) throws IOException {
        return write(UUID.randomUUID().toString(), content, keys);
    }

    /// Seals the content of the version that was read last under the current CA.
    void reseal(T content, ClusterKeys keys) throws IOException {
        var _ = write(last.orElseThrow().id, content, keys);
    }

    private boolean write(String id, T content, ClusterKeys keys) throws IOException {
        byte[] nonce = new byte[12];
        random.nextBytes(nonce);
        String text;
        try {
            byte[] plain = RecordJson.write(content).getBytes(UTF_8);
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, keys, nonce).doFinal(plain);
            text = RecordJson.write(new Stored(id, keys.generation(), nonce, sealed));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        if (text.length() > MAX_BYTES) {
            throw Admissions.conflict("the settings and their files exceed 500 KB");
        }
        return client.kv()
                .txn(
                        Txn.when(
                                        Compare.unchangedSince(
                                                key, last.map(Version::revision).orElse(0L)))
                                .then(Operation.put(key, ByteSequence.utf8(text))))
                .succeeded();
    }

    private Cipher cipher(int mode, ClusterKeys keys, byte[] nonce)
            throws GeneralSecurityException {
        String pem = Objects.requireNonNull(keys.files().get("ca.key"));
        var derivation =
                HKDFParameterSpec.ofExtract()
                        .addIKM(PemFiles.privateKey("ca.key", pem).getEncoded())
                        .thenExpand(key.array(), 32);
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                KDF.getInstance("HKDF-SHA256").deriveKey("AES", derivation),
                new GCMParameterSpec(128, nonce));
        return cipher;
    }
}

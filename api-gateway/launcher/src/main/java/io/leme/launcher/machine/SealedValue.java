package io.leme.launcher.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Operation;
import io.leme.client.kv.Projection;
import io.leme.client.kv.RangeOptions;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

/// A secret of the cluster in one key of the store, encrypted under a key that is derived from that
/// of the CA. So every machine opens it, also one that is restored with a copy of `pki/`, but no
/// reader of the store or of a snapshot.
///
/// Threads: one at a time.
final class SealedValue<T extends Record> {
    /// Leaves room in a request of the default size.
    private static final int MAX_BYTES = 1 << 20;

    private final MachineContext context;
    private final String key;
    private final Class<T> type;
    private Optional<Version<T>> last = Optional.empty();
    private long lastKeyGeneration;

    /// @param id changes with the content, and not when that is sealed again
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    record Stored(String id, long keyGeneration, byte[] nonce, byte[] sealed) {}

    /// @param content empty if it is sealed under another CA
    record Version<T>(String id, long revision, long keyGeneration, Optional<T> content) {}

    SealedValue(MachineContext context, String key, Class<T> type) {
        this.context = context;
        this.key = key;
        this.type = type;
    }

    /// Returns the published version, if this machine lacks it and can open it. One that the
    /// machine has is sealed again when the CA has changed.
    ///
    /// @param installed the id of the machine's copy; empty if it has none
    /// @param copy reads this machine's copy of the content
    Optional<Version<T>> follow(ClusterKeys keys, String installed, ClusterStore.Source<T> copy)
            throws IOException {
        Optional<Version<T>> version = read(keys);
        if (version.isEmpty() || !version.get().id.equals(installed)) {
            return version.filter(each -> each.content.isPresent());
        }
        // A machine that is a step behind in a replacement of the CA must not undo the others'
        // work.
        long age = keys.generation() - version.get().keyGeneration;
        if (context.isWritable() && (age > 0 || (age == 0 && version.get().content.isEmpty()))) {
            var _ = write(installed, copy.read(), keys);
        }
        return Optional.empty();
    }

    /// Reads the value only if it has changed.
    private Optional<Version<T>> read(ClusterKeys keys) throws IOException {
        Kv kv = context.store().client().kv();
        var range = KeyRange.single(ByteSequence.utf8(key));
        var keyOnly = RangeOptions.standard().withProjection(Projection.KEYS_ONLY);
        Optional<Long> revision = kv.range(range, keyOnly).first().map(KeyValue::modRevision);
        boolean opens = last.flatMap(Version::content).isPresent();
        if (!revision.equals(last.map(Version::revision))
                || (!opens && lastKeyGeneration != keys.generation())) {
            Optional<KeyValue> found = kv.range(range, RangeOptions.standard()).first();
            last = found.isEmpty() ? Optional.empty() : Optional.of(open(found.get(), keys));
            lastKeyGeneration = keys.generation();
        }
        return last;
    }

    private Version<T> open(KeyValue found, ClusterKeys keys) throws IOException {
        Stored stored = ClusterStore.parse(found, Stored.class);
        Optional<T> content;
        try {
            byte[] plain = cipher(Cipher.DECRYPT_MODE, keys, stored.nonce).doFinal(stored.sealed);
            content = Optional.of(RecordJson.read(new String(plain, UTF_8), type, key));
        } catch (AEADBadTagException _) {
            content = Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IOException(key + " is malformed", e);
        }
        return new Version<>(stored.id, found.modRevision(), stored.keyGeneration, content);
    }

    /// Replaces the version that was read last.
    ///
    /// @return false if another machine has replaced it first
    boolean write(T content, ClusterKeys keys) throws IOException {
        return write(UUID.randomUUID().toString(), content, keys);
    }

    private boolean write(String id, T content, ClusterKeys keys) throws IOException {
        byte[] nonce = new byte[12];
        context.random().nextBytes(nonce);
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
        var put = Operation.put(ByteSequence.utf8(key), ByteSequence.utf8(text));
        return context.store().writeIfUnchanged(key, last.map(Version::revision).orElse(0L), put);
    }

    private Cipher cipher(int mode, ClusterKeys keys, byte[] nonce)
            throws GeneralSecurityException {
        String pem = Objects.requireNonNull(keys.files().get("ca.key"));
        var derivation =
                HKDFParameterSpec.ofExtract()
                        .addIKM(PemFiles.privateKey("ca.key", pem).getEncoded())
                        .thenExpand(key.getBytes(UTF_8), 32);
        var derived = KDF.getInstance("HKDF-SHA256").deriveKey("AES", derivation);
        return MachineKey.cipher(mode, derived, nonce);
    }
}

package io.leme.store.archive.format;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.streamingaead.AesGcmHkdfStreamingKey;
import com.google.crypto.tink.streamingaead.PredefinedStreamingAeadParameters;
import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import com.google.crypto.tink.util.SecretBytes;
import io.leme.common.digest.Digests;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// Encrypts pieces with the keys of a file, by Tink's streaming AEAD `AES256_GCM_HKDF_4KB`, which
/// derives a key for each piece.
///
/// Each line of the file has 32 bytes in Base64, is empty, or is a comment after `#`. The first key
/// encrypts, and all decrypt. A piece without encryption is refused, because anybody who can write
/// to the bucket could have made it.
public final class ArchiveKeys implements PieceCipher {
    private static final int KEY_BYTES = 32;
    private static final int ID_BYTES = 8;
    private static final int MAX_FILE_BYTES = 64 << 10;

    private final Path file;
    private final SequencedMap<String, StreamingAead> keys;

    private ArchiveKeys(Path file, SequencedMap<String, StreamingAead> keys) {
        this.file = file;
        this.keys = keys;
    }

    /// @throws IOException when the file can't be read or is malformed. The message names the file
    ///   and the line, and quotes nothing of it.
    public static ArchiveKeys read(Path file) throws IOException {
        List<String> lines =
                text(file).lines().map(line -> line.replaceFirst("#.*", "").strip()).toList();
        SequencedMap<String, StreamingAead> keys = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (!line.isEmpty()) {
                byte[] key = decode(line, file + ", line " + (i + 1));
                keys.put(idOf(key), primitive(key));
            }
        }
        if (keys.isEmpty()) {
            throw new IOException(file + " has no key");
        }
        return new ArchiveKeys(file, keys);
    }

    /// The text of a file with a new key.
    public static String generate(SecureRandom random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return Base64.getEncoder().encodeToString(key) + "\n";
    }

    private static String text(Path file) throws IOException {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new IOException(file + " is not a file that can be read");
        }
        try (InputStream content = Files.newInputStream(file)) {
            byte[] bytes = content.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw new IOException(file + " is too large for a file of keys");
            }
            return new String(bytes, StandardCharsets.UTF_8).replaceFirst("^\\uFEFF", "");
        }
    }

    private static byte[] decode(String line, String place) throws IOException {
        if (!line.matches("[A-Za-z0-9+/]{43}=?")) {
            throw new IOException(
                    "%s: expected %d bytes in Base64, as from `openssl rand -base64 32`"
                            .formatted(place, KEY_BYTES));
        }
        return Base64.getDecoder().decode(line);
    }

    private static String idOf(byte[] key) {
        MessageDigest digest = Digests.sha256();
        digest.update("leme archive key id".getBytes(StandardCharsets.US_ASCII));
        return HexFormat.of().formatHex(digest.digest(key), 0, ID_BYTES);
    }

    @AccessesPartialKey
    private static StreamingAead primitive(byte[] key) throws IOException {
        try {
            return AesGcmHkdfStreaming.create(
                    AesGcmHkdfStreamingKey.create(
                            PredefinedStreamingAeadParameters.AES256_GCM_HKDF_4KB,
                            SecretBytes.copyFrom(key, InsecureSecretKeyAccess.get())));
        } catch (GeneralSecurityException unusable) {
            throw new IOException("cannot use AES-GCM: " + unusable.getMessage(), unusable);
        }
    }

    @Override
    public String keyId() {
        return keys.firstEntry().getKey();
    }

    @Override
    public OutputStream encrypt(OutputStream target, byte[] header) throws IOException {
        try {
            return keys.firstEntry().getValue().newEncryptingStream(target, header);
        } catch (GeneralSecurityException failure) {
            throw new IOException("cannot encrypt: " + failure.getMessage(), failure);
        }
    }

    @Override
    public InputStream decrypt(String keyId, InputStream source, byte[] header) throws IOException {
        if (keyId.isEmpty()) {
            throw new MissingKeyException("it is not encrypted, although a key was given");
        }
        StreamingAead key = keys.get(keyId);
        if (key == null) {
            throw new MissingKeyException(
                    "it is encrypted with key %s, but %s has only %s"
                            .formatted(keyId, file, String.join(", ", keys.keySet())));
        }
        try {
            return new Plaintext(key.newDecryptingStream(source, header));
        } catch (GeneralSecurityException failure) {
            throw new IOException("cannot decrypt: " + failure.getMessage(), failure);
        }
    }

    /// Replaces Tink's error, which is a dump of its buffers' positions.
    private static final class Plaintext extends FilterInputStream {
        Plaintext(InputStream decrypting) {
            super(decrypting);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try {
                return in.read(target, offset, length);
            } catch (IOException failure) {
                throw failure.getCause() instanceof GeneralSecurityException
                        ? new IOException("it was changed after it was encrypted", failure)
                        : failure;
            }
        }
    }
}

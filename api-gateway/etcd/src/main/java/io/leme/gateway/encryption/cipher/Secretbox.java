package io.leme.gateway.encryption.cipher;

import java.io.IOException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import org.bouncycastle.crypto.engines.XSalsa20Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/// A random nonce, then NaCl's secretbox: the Poly1305 tag of the encrypted bytes, and these bytes,
/// by XSalsa20. The nonce is long enough for any number of values.
public final class Secretbox implements ValueCipher {
    public static final int KEY_BYTES = 32;

    private static final int NONCE_BYTES = 24;
    private static final int TAG_BYTES = 16;
    private static final int HEAD_BYTES = NONCE_BYTES + TAG_BYTES;

    private final KeyParameter secret;
    private final SecureRandom random;

    public Secretbox(byte[] secret, SecureRandom random) {
        this.secret = new KeyParameter(secret);
        this.random = random;
    }

    @Override
    public byte[] encrypt(String key, byte[] plain) {
        byte[] stored = ValueCipher.withNonce(HEAD_BYTES + plain.length, NONCE_BYTES, random);
        var stream = new XSalsa20Engine();
        Poly1305 tag = begin(stream, stored);
        stream.processBytes(plain, 0, plain.length, stored, HEAD_BYTES);
        tag.update(stored, HEAD_BYTES, plain.length);
        tag.doFinal(stored, NONCE_BYTES);
        return stored;
    }

    @Override
    public byte[] decrypt(String key, byte[] stored) throws IOException {
        ValueCipher.requireLength(stored.length, HEAD_BYTES);
        byte[] plain = new byte[stored.length - HEAD_BYTES];
        var stream = new XSalsa20Engine();
        Poly1305 tag = begin(stream, stored);
        tag.update(stored, HEAD_BYTES, plain.length);
        byte[] expected = new byte[TAG_BYTES];
        tag.doFinal(expected, 0);
        if (!MessageDigest.isEqual(expected, Arrays.copyOfRange(stored, NONCE_BYTES, HEAD_BYTES))) {
            throw new IOException("secretbox: message authentication failed");
        }
        stream.processBytes(stored, HEAD_BYTES, plain.length, plain, 0);
        return plain;
    }

    /// Starts the stream with the nonce of a value. Its first bytes are the key of the tag.
    private Poly1305 begin(XSalsa20Engine stream, byte[] stored) {
        stream.init(true, new ParametersWithIV(secret, stored, 0, NONCE_BYTES));
        byte[] tagKey = new byte[KEY_BYTES];
        stream.processBytes(tagKey, 0, KEY_BYTES, tagKey, 0);
        var tag = new Poly1305();
        tag.init(new KeyParameter(tagKey));
        return tag;
    }
}

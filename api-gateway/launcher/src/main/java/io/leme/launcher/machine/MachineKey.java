package io.leme.launcher.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.KEM;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/// The X25519 key pair of one machine, which never leaves it. Secrets travel sealed to its public
/// key, so a lost machine's disk does not open the keys that replace its own.
record MachineKey(String publicKey, String privateKey) {
    private static final String CURVE = "X25519";
    private static final int KEY_BYTES = 32;

    /// It can be constant, because a key encrypts only one text.
    private static final byte[] NONCE = new byte[12];

    static MachineKey create() {
        try {
            KeyPair pair = KeyPairGenerator.getInstance(CURVE).generateKeyPair();
            return new MachineKey(
                    encode(pair.getPublic().getEncoded()), encode(pair.getPrivate().getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Encrypts a text with AES-GCM, under a new key from DHKEM (RFC 9180).
    static String seal(String publicKey, String text) throws IOException {
        try {
            PublicKey receiver =
                    KeyFactory.getInstance(CURVE)
                            .generatePublic(new X509EncodedKeySpec(decode(publicKey)));
            KEM.Encapsulated secret =
                    KEM.getInstance("DHKEM")
                            .newEncapsulator(receiver)
                            .encapsulate(0, KEY_BYTES, "AES");
            byte[] sealed =
                    cipher(Cipher.ENCRYPT_MODE, secret.key(), NONCE).doFinal(text.getBytes(UTF_8));
            return encode(secret.encapsulation()) + "." + encode(sealed);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("the public key of a machine is malformed", e);
        }
    }

    String open(String sealed) throws IOException {
        try {
            List<byte[]> parts = Stream.of(sealed.split("\\.", 2)).map(MachineKey::decode).toList();
            PrivateKey own =
                    KeyFactory.getInstance(CURVE)
                            .generatePrivate(new PKCS8EncodedKeySpec(decode(privateKey)));
            SecretKey secret =
                    KEM.getInstance("DHKEM")
                            .newDecapsulator(own)
                            .decapsulate(parts.getFirst(), 0, KEY_BYTES, "AES");
            return new String(
                    cipher(Cipher.DECRYPT_MODE, secret, NONCE).doFinal(parts.getLast()), UTF_8);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("the cluster's keys were not sealed for this machine", e);
        }
    }

    static Cipher cipher(int mode, SecretKey key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(128, nonce));
        return cipher;
    }

    private static String encode(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] decode(String text) {
        return Base64.getDecoder().decode(text);
    }

    @Override
    public String toString() {
        return publicKey;
    }
}

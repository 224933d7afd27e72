package io.leme.gateway.authn;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// Keys, parts and credentials for tests of tokens.
public final class SampleTokens {
    private SampleTokens() {}

    public static Credentials bearing(String token, String... audiences) {
        return new Credentials(List.of(), Optional.of(token), List.of(audiences));
    }

    public static String encoded(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    public static KeyPair newKeys(String kind, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(kind);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    static TokenKeys newTokenKeys() {
        KeyPair pair = newKeys("EC", 256);
        return new TokenKeys(pair.getPrivate(), List.of(pair.getPublic()));
    }
}

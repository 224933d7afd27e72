package io.leme.common.jwt;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bouncycastle.jcajce.provider.asymmetric.util.EC5Util;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Whoever reads the published keys gets the same ones.
class JsonWebKeysTest {
    @ParameterizedTest
    @CsvSource({"RSA,1024,RS256,0", "EC,256,ES256,32", "EC,384,ES384,48", "EC,521,ES512,66"})
    void aPublishedKeyIsTheSame(String kind, int bits, String algorithm, int coordinateBytes)
            throws GeneralSecurityException {
        PublicKey any = newKey(kind, bits);
        List<PublicKey> keys = new ArrayList<>(List.of(any));
        if (any instanceof ECPublicKey curve) {
            // Coordinates that begin with a zero byte, and those that have their highest bit set.
            int fewerBits = (coordinateBytes - 1) * Byte.SIZE;
            keys.add(firstKey(curve, at -> at.getAffineX().bitLength() < fewerBits));
            keys.add(firstKey(curve, at -> at.getAffineY().bitLength() < fewerBits));
            keys.add(firstKey(curve, at -> at.getAffineX().and(at.getAffineY()).testBit(bits - 1)));
        }
        for (PublicKey key : keys) {

            JsonNode published = JsonWebKeys.set(List.of(key, key)).path("keys");

            assertThat(published).hasSize(1);
            JsonNode json = published.get(0);
            assertThat(json.path("alg").asText()).isEqualTo(algorithm);
            assertThat(json.path("kid").asText()).isEqualTo(JsonWebKeys.id(key)).hasSize(43);
            assertThat(JsonWebKeys.read(json)).contains(key);
            if (coordinateBytes > 0) {
                assertThat(bytes(json, "x")).hasSize(coordinateBytes);
                assertThat(bytes(json, "y")).hasSize(coordinateBytes);
            }
        }
    }

    /// Searches the multiples of the generator, which is much faster than generating keys.
    private static PublicKey firstKey(ECPublicKey curve, Predicate<ECPoint> wanted)
            throws GeneralSecurityException {
        var generator = EC5Util.convertPoint(curve.getParams(), curve.getParams().getGenerator());
        ECPoint point =
                Stream.iterate(generator, generator::add)
                        .map(EC5Util::convertPoint)
                        .filter(wanted)
                        .findFirst()
                        .orElseThrow();
        return KeyFactory.getInstance("EC")
                .generatePublic(new ECPublicKeySpec(point, curve.getParams()));
    }

    private static PublicKey newKey(String kind, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(kind);
        generator.initialize(bits);
        return generator.generateKeyPair().getPublic();
    }

    private static byte[] bytes(JsonNode json, String field) {
        return Base64.getUrlDecoder().decode(json.path(field).asText());
    }
}

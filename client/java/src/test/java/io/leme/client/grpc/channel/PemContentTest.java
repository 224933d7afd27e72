package io.leme.client.grpc.channel;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.leme.testbed.cluster.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PemContentTest {
    @TempDir private Path folder;

    @Test
    void aKeyAndItsCertificateMayShareAFile() throws IOException {
        TestCertificates.Identity own = new TestCertificates(folder).issue("own");
        String key = Files.readString(own.key());
        String certificate = Files.readString(own.certificate());

        for (byte[] both :
                List.of(
                        ("Bag Attributes\n" + key + certificate).getBytes(UTF_8),
                        ("\uFEFF" + certificate + key).replace("\n", "\r\n").getBytes(UTF_8),
                        (certificate + "\uFEFF" + key).getBytes(UTF_16),
                        (certificate.strip() + key).indent(2).getBytes(UTF_16))) {
            PemContent content = new PemContent(Files.write(folder.resolve("both.pem"), both));

            assertThat(content.certificates())
                    .hasSize(1)
                    .isEqualTo(new PemContent(own.certificate()).certificates());
            assertThat(content.privateKey()).isEqualTo(new PemContent(own.key()).privateKey());
        }
    }

    @Test
    void aKeyMayHaveTheFormatOfItsAlgorithm() throws Exception {
        PrivateKey rsa = generate("RSA", 1024);
        PrivateKey ec = generate("EC", 256);
        PrivateKeyInfo info = PrivateKeyInfo.getInstance(ec.getEncoded());
        var curve = info.getPrivateKeyAlgorithm().getParameters().toASN1Primitive();
        var sec1 =
                new ECPrivateKey(
                        256, ECPrivateKey.getInstance(info.parsePrivateKey()).getKey(), curve);
        byte[] pkcs1 = PrivateKeyInfo.getInstance(rsa.getEncoded()).getPrivateKey().getOctets();

        assertThat(key(block("RSA PRIVATE KEY", pkcs1))).isEqualTo(rsa);
        assertThat(
                        key(
                                block("EC PARAMETERS", curve.getEncoded())
                                        + block("EC PRIVATE KEY", sec1.getEncoded())))
                .isEqualTo(ec);
        for (PrivateKey each : List.of(rsa, ec, generate("Ed25519", 255))) {
            assertThat(key(block("PRIVATE KEY", each.getEncoded()))).isEqualTo(each);
        }
        assertThatIOException()
                .isThrownBy(() -> key(block("RSA PRIVATE KEY", Arrays.copyOf(pkcs1, 100))))
                .withMessageEndingWith("no usable private key (RSA PRIVATE KEY): it is incomplete");
    }

    @Test
    void anEncryptedKeyIsRefusedWithItsFileAndItsKind() {
        String legacy =
                block("EC PRIVATE KEY", new byte[1])
                        .replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\n\n");

        assertThatIOException()
                .isThrownBy(() -> key(legacy))
                .withMessageContaining("key.pem holds an encrypted private key (EC PRIVATE KEY)");
        assertThatIOException()
                .isThrownBy(() -> key(block("ENCRYPTED PRIVATE KEY", new byte[1])))
                .withMessageContaining("key.pem holds an encrypted private key (ENCRYPTED");
    }

    private PrivateKey key(String pem) throws IOException {
        return new PemContent(Files.writeString(folder.resolve("key.pem"), pem)).privateKey();
    }

    private static PrivateKey generate(String algorithm, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair().getPrivate();
    }

    private static String block(String label, byte[] content) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(content), label);
    }
}

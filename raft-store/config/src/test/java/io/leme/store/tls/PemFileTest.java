package io.leme.store.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.leme.common.pem.PemFile;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.testbed.cluster.TestCertificates.Identity;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Security;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PemFileTest {
    @TempDir private Path folder;

    @Test
    void tlsCanUseEllipticCurveKeysWhereBouncyCastleIsRegistered() throws Exception {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair pair = generator.generateKeyPair();
        var provider = new BouncyCastleProvider();
        boolean added = Security.addProvider(provider) != -1;
        try {
            assertThat(
                            file("private", new JcaPKCS8Generator(pair.getPrivate(), null))
                                    .privateKey()
                                    .getAlgorithm())
                    .isEqualTo("EC");
            assertThat(file("public", pair.getPublic()).publicKey().getAlgorithm()).isEqualTo("EC");
        } finally {
            if (added) {
                Security.removeProvider(provider.getName());
            }
        }
    }

    @Test
    void aKeyAndItsCertificatesMayShareAFileInEveryLayout() throws IOException {
        var authority = new TestCertificates(folder);
        Identity own = authority.issue("own");
        String key = Files.readString(own.key());
        String chain =
                Files.readString(own.certificate()) + Files.readString(authority.authority());
        String both = chain + key;
        List<X509Certificate> expected =
                List.of(
                        new PemFile(own.certificate()).certificates().getFirst(),
                        new PemFile(authority.authority()).certificates().getFirst());

        for (byte[] content :
                List.of(
                        both.getBytes(UTF_8),
                        (key + chain).getBytes(UTF_8),
                        ("\uFEFF" + both.replace("\n", "\r\n")).getBytes(UTF_8),
                        ("\uFEFF" + both).getBytes(UTF_16LE),
                        ("\uFEFF" + chain + "\uFEFF" + key).getBytes(UTF_16LE),
                        ("Bag Attributes\n  name: é\n" + both + "end").getBytes(ISO_8859_1),
                        both.indent(4).replace("\n", " \n").getBytes(UTF_8),
                        both.replace("-\n-", "--").strip().getBytes(UTF_8),
                        (chain.replaceAll("(?m)^-", "#-") + both).getBytes(UTF_8),
                        (block("DH PARAMETERS", new byte[3]) + both).getBytes(UTF_8))) {
            PemFile file = new PemFile(Files.write(folder.resolve("both.pem"), content));

            assertThat(file.certificates()).isEqualTo(expected);
            assertThat(file.incompleteBlock()).isEmpty();
            assertThat(file.privateKey()).isEqualTo(new PemFile(own.key()).privateKey());
        }
    }

    @Test
    void everyFormatOfAPrivateKeyGivesBothKeys() throws Exception {
        KeyPair rsa = generate("RSA", 1024);
        KeyPair ec = generate("EC", 256);
        KeyPair edwards = generate("Ed25519", 255);
        PrivateKeyInfo ecInfo = PrivateKeyInfo.getInstance(ec.getPrivate().getEncoded());
        ASN1Primitive curve = ecInfo.getPrivateKeyAlgorithm().getParameters().toASN1Primitive();
        var sec1 =
                new ECPrivateKey(
                        256, ECPrivateKey.getInstance(ecInfo.parsePrivateKey()).getKey(), curve);
        byte[] pkcs1 =
                PrivateKeyInfo.getInstance(rsa.getPrivate().getEncoded())
                        .getPrivateKey()
                        .getOctets();

        assertPair(block("RSA PRIVATE KEY", pkcs1), rsa);
        assertPair(
                block("EC PARAMETERS", curve.getEncoded())
                        + block("EC PRIVATE KEY", sec1.getEncoded()),
                ec);
        assertPair(block("EC PRIVATE KEY", ec.getPrivate().getEncoded()), ec);
        for (KeyPair pair : List.of(rsa, ec, edwards)) {
            assertPair(block("PRIVATE KEY", pair.getPrivate().getEncoded()), pair);
        }
        byte[] bare =
                SubjectPublicKeyInfo.getInstance(rsa.getPublic().getEncoded())
                        .getPublicKeyData()
                        .getBytes();
        assertThat(text(block("RSA PUBLIC KEY", bare)).publicKey()).isEqualTo(rsa.getPublic());
    }

    @Test
    void anUnusableKeyIsRefusedWithItsFileAndItsKind() throws IOException {
        String headers = "-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\n";
        byte[] some = {0x30, 0};
        Map<String, String> reasons =
                Map.of(
                        block("ENCRYPTED PRIVATE KEY", some),
                        "an encrypted private key (ENCRYPTED PRIVATE KEY)",
                        block("RSA PRIVATE KEY", some).replaceFirst("-----\n", headers),
                        "an encrypted private key (RSA PRIVATE KEY)",
                        block("OPENSSH PRIVATE KEY", some),
                        "a key of OpenSSH",
                        block("PRIVATE KEY", some),
                        "no usable private key",
                        "",
                        "no private key");

        for (Map.Entry<String, String> each : reasons.entrySet()) {
            PemFile file = text(each.getKey());
            assertThatIOException()
                    .isThrownBy(file::privateKey)
                    .withMessageStartingWith(file.name() + " holds " + each.getValue());
        }
    }

    @Test
    void aBrokenBlockIsRefusedWithItsLine() throws IOException {
        PemFile file = text("a\nb\n" + block("CERTIFICATE", new byte[] {0x30, 0}));

        assertThatIOException()
                .isThrownBy(file::certificates)
                .withMessageStartingWith(file.name() + " holds no usable certificate in line 3: ");
    }

    private void assertPair(String pem, KeyPair expected) throws Exception {
        PemFile file = text(pem);
        assertThat(file.publicKey()).isEqualTo(expected.getPublic());
        String algorithm = expected.getPublic().getAlgorithm().replaceFirst("^EC$", "ECDSA");
        Signature signature =
                Signature.getInstance(
                        algorithm.equals("EdDSA") ? algorithm : "SHA256with" + algorithm);
        signature.initSign(file.privateKey());
        byte[] signed = signature.sign();
        signature.initVerify(expected.getPublic());
        assertThat(signature.verify(signed)).isTrue();
    }

    private static KeyPair generate(String algorithm, int bits) throws Exception {
        var generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    private static String block(String label, byte[] content) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(content), label);
    }

    private PemFile text(String pem) throws IOException {
        return new PemFile(Files.writeString(folder.resolve("key.pem"), pem));
    }

    private PemFile file(String name, Object content) throws IOException {
        Path path = folder.resolve(name);
        try (Writer text = Files.newBufferedWriter(path);
                var pem = new JcaPEMWriter(text)) {
            pem.writeObject(content);
        }
        return new PemFile(path);
    }
}

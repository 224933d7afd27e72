package io.leme.machinery.pki;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.file.DurableFiles;
import io.leme.common.tls.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Security;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PemFilesTest {
    @Test
    void ellipticCurveKeysAreWrittenWithTheirPublicKey(@TempDir Path folder) {
        Identity identity = authority().self();
        Path file = folder.resolve("ca.key");
        DurableFiles.writeSecret(file, PemFiles.keyText(identity));

        var read = PemFiles.privateKey(file);

        assertThat(publicKeyIn(identity.key())).isNull();
        assertThat(publicKeyIn(read)).isNotNull();
        assertThat(new Identity(identity.certificate(), read).isPair()).isTrue();
        assertThat(new Identity(authority().self().certificate(), read).isPair()).isFalse();
    }

    @Test
    void aPublicKeyIsReadFromEveryKindOfFile(@TempDir Path folder) throws IOException {
        Identity identity = authority().self();
        PublicKey key = identity.certificate().getPublicKey();
        Path certificate =
                Files.writeString(folder.resolve("a.crt"), PemFiles.text(identity.certificate()));
        Path secret = Files.writeString(folder.resolve("a.key"), PemFiles.keyText(identity));
        Path open = Files.writeString(folder.resolve("a.pub"), pem("PUBLIC KEY", key.getEncoded()));
        Path two = Files.writeString(folder.resolve("two.pub"), Files.readString(open).repeat(2));
        Path none = Files.writeString(folder.resolve("none.pub"), "no key");

        assertThat(PemFiles.publicKeys(certificate)).containsExactly(key);
        assertThat(PemFiles.publicKeys(secret)).containsExactly(key);
        assertThat(PemFiles.publicKeys(open)).containsExactly(key);
        assertThat(PemFiles.publicKeys(two)).containsExactly(key, key);
        assertThatThrownBy(() -> PemFiles.publicKeys(none))
                .isInstanceOf(PkiException.class)
                .hasMessage(none + " holds no public key");
    }

    /// kubeadm writes RSA keys in their older format.
    @Test
    void aPrivateRsaKeyHasItsPublicOne(@TempDir Path folder) throws Exception {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        KeyPair pair = generator.generateKeyPair();
        var older = PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded()).parsePrivateKey();
        byte[] encoded = older.toASN1Primitive().getEncoded();
        Path file = Files.writeString(folder.resolve("sa.key"), pem("RSA PRIVATE KEY", encoded));

        assertThat(PemFiles.publicKeys(file)).containsExactly(pair.getPublic());
        assertThat(PemFiles.privateKey(file)).isEqualTo(pair.getPrivate());
    }

    @Test
    void aKeyAndItsCertificateMayShareAFile(@TempDir Path folder) throws IOException {
        Identity identity = authority().self();
        String certificate = PemFiles.text(identity.certificate());
        String key = PemFiles.text(identity.key());
        String curve = pem("EC PARAMETERS", X9ObjectIdentifiers.prime256v1.getEncoded());

        for (byte[] both :
                List.of(
                        ("Bag Attributes\n" + curve + key + certificate).getBytes(UTF_8),
                        ("\uFEFF" + certificate + key).replace("\n", "\r\n").getBytes(UTF_8),
                        (certificate.strip() + key).indent(2).getBytes(UTF_16))) {
            Path file = Files.write(folder.resolve("both.pem"), both);

            assertThat(PemFiles.certificates(file)).containsExactly(identity.certificate());
            assertThat(PemFiles.privateKey(file)).isEqualTo(identity.key());
            assertThat(PemFiles.publicKeys(file))
                    .hasSize(2)
                    .containsOnly(identity.certificate().getPublicKey());
        }
    }

    @Test
    void anEncryptedKeyIsRefusedWithItsFileAndItsKind(@TempDir Path folder) throws IOException {
        String legacy =
                pem("RSA PRIVATE KEY", new byte[1])
                        .replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\n\n");
        Path file =
                Files.writeString(
                        folder.resolve("a.key"), pem("ENCRYPTED PRIVATE KEY", new byte[1]));

        assertThatThrownBy(() -> PemFiles.privateKey("b.key", legacy))
                .hasMessageStartingWith("b.key holds an encrypted private key (RSA PRIVATE KEY)");
        assertThatThrownBy(() -> PemFiles.publicKeys(file))
                .hasMessageStartingWith(file + " holds an encrypted private key (ENCRYPTED");
    }

    private static @Nullable Object publicKeyIn(PrivateKey key) {
        byte[] sec1 = PrivateKeyInfo.getInstance(key.getEncoded()).getPrivateKey().getOctets();
        return ECPrivateKey.getInstance(sec1).getPublicKey();
    }

    private static String pem(String kind, byte[] encoded) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(kind, Base64.getMimeEncoder().encodeToString(encoded));
    }

    private static CertificateAuthority authority() {
        return CertificateAuthority.create("ca", Instant.now(), new SecureRandom());
    }

    @Test
    void tlsCanUseEllipticCurveKeysWhereBouncyCastleIsRegistered(@TempDir Path folder)
            throws Exception {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        var key = generator.generateKeyPair().getPrivate();
        Path file = Files.writeString(folder.resolve("tls.key"), PemFiles.text(key));
        var provider = new BouncyCastleProvider();
        boolean added = Security.addProvider(provider) != -1;
        try {
            assertThat(PemFiles.privateKey(file).getAlgorithm()).isEqualTo("EC");
        } finally {
            if (added) {
                Security.removeProvider(provider.getName());
            }
        }
    }
}

package io.leme.machinery.pki;

import io.leme.common.file.ReloadedFile;
import io.leme.common.pem.PemBlock;
import io.leme.common.pem.PemFile;
import io.leme.common.tls.Identity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/// Reads and writes the gateway's PEM files. Each error of [PemFile] becomes a [PkiException].
public final class PemFiles {
    private PemFiles() {}

    private interface Conversion<T> {
        T run() throws IOException, GeneralSecurityException;
    }

    public static List<X509Certificate> certificates(Path file) {
        return unchecked(() -> new PemFile(file).pemCertificates());
    }

    /// A reload refuses an incomplete block, because the file may be half written.
    public static ReloadedFile<List<X509Certificate>> reloadedCertificates(Path file) {
        return ReloadedFile.of(
                previous ->
                        previous.isEmpty()
                                ? certificates(file)
                                : unchecked(() -> PemFile.complete(file).pemCertificates()),
                file);
    }

    /// @param name of the text in errors
    public static List<X509Certificate> certificates(String name, String pem) {
        return unchecked(new PemFile(name, pem.getBytes(StandardCharsets.UTF_8))::pemCertificates);
    }

    public static PrivateKey privateKey(Path file) {
        return unchecked(() -> new PemFile(file).privateKey());
    }

    /// @param name of the text in errors
    public static PrivateKey privateKey(String name, String pem) {
        return unchecked(new PemFile(name, pem.getBytes(StandardCharsets.UTF_8))::privateKey);
    }

    public static List<PublicKey> publicKeys(Path file) {
        return unchecked(() -> new PemFile(file).publicKeys());
    }

    public static List<X509Certificate> readableCertificates(byte[] pem) {
        return new PemFile("", pem).readableCertificates();
    }

    /// Decodes a field of an object, which is PEM in padded Base64. Any other field is empty.
    static byte[] ofField(String field) {
        String digits = field.replaceAll("[ \\t\\r\\n]", "");
        try {
            return Base64.getDecoder().decode(digits.length() % 4 == 0 ? digits : "");
        } catch (IllegalArgumentException noBase64) {
            return new byte[0];
        }
    }

    public static String text(X509Certificate certificate) {
        return PemBlock.text("CERTIFICATE", unchecked(certificate::getEncoded));
    }

    public static String bundle(Collection<X509Certificate> certificates) {
        return certificates.stream().map(PemFiles::text).collect(Collectors.joining());
    }

    /// In the format PKCS #8.
    public static String text(PrivateKey key) {
        return PemBlock.text("PRIVATE KEY", key.getEncoded());
    }

    /// The private key of an identity as PEM text, PKCS #8. An elliptic curve key includes its
    /// public key (RFC 5915), as those of OpenSSL do.
    static String keyText(Identity identity) {
        return identity.key().getAlgorithm().equals("EC")
                ? PemBlock.text(
                        "PRIVATE KEY", unchecked(() -> withPublicKey(identity).getEncoded()))
                : text(identity.key());
    }

    private static PrivateKeyInfo withPublicKey(Identity identity) throws IOException {
        PrivateKeyInfo bare = PrivateKeyInfo.getInstance(identity.key().getEncoded());
        var certified =
                SubjectPublicKeyInfo.getInstance(
                        identity.certificate().getPublicKey().getEncoded());
        ECPrivateKey secret = ECPrivateKey.getInstance(bare.parsePrivateKey());
        return new PrivateKeyInfo(
                bare.getPrivateKeyAlgorithm(),
                new ECPrivateKey(secret.getPrivateKey(), null, certified.getPublicKeyData()));
    }

    private static <T> T unchecked(Conversion<T> conversion) {
        try {
            return conversion.run();
        } catch (IOException | GeneralSecurityException e) {
            throw new PkiException(String.valueOf(e.getMessage()), e);
        }
    }
}

package io.leme.common.pem;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CRL;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Reads a PEM file, which may have certificates, keys and other text in any order. Keys may have
/// any format that OpenSSL writes, without a password. Every error names the file.
public record PemFile(Path path) {
    private interface Decoding<T> {
        T run() throws IOException, GeneralSecurityException;
    }

    private interface Parser<T> {
        T parse(InputStream der) throws GeneralSecurityException;
    }

    /// Returns all certificates, at least one, in the order of the file. The file may also be in
    /// DER format.
    public List<X509Certificate> certificates() throws IOException {
        List<X509Certificate> found = new ArrayList<>();
        decodeAll(PemBlock::isCertificate, "certificate", der -> x509().generateCertificates(der))
                .forEach(some -> some.forEach(each -> found.add((X509Certificate) each)));
        if (found.isEmpty()) {
            throw new UnusablePemException(path + " holds no certificate");
        }
        return found;
    }

    /// Returns the first private key.
    public PrivateKey privateKey() throws IOException {
        PemBlock block = privateKeyBlock("private key");
        return decode(
                "private key in line " + block.line(), () -> KeyEncodings.privateKey(block.der()));
    }

    /// Returns the first public key, or else that of the first certificate, or else that of the
    /// private key.
    public PublicKey publicKey() throws IOException {
        Optional<PemBlock> alone = first("(RSA )?PUBLIC KEY");
        if (alone.isPresent()) {
            return decode("public key", () -> KeyEncodings.publicKey(alone.get().der()));
        }
        if (first("(X509 )?CERTIFICATE").isPresent()) {
            return certificates().getFirst().getPublicKey();
        }
        PemBlock block = privateKeyBlock("public key");
        return decode(
                "private key in line " + block.line(), () -> KeyEncodings.publicKeyOf(block.der()));
    }

    /// Returns the list of revoked certificates. The file may also be in DER format.
    public X509CRL revocations() throws IOException {
        String what = "list of revoked certificates";
        for (CRL each :
                decodeAll(
                        block -> block.label().equals("X509 CRL"),
                        what,
                        der -> x509().generateCRL(der))) {
            if (each instanceof X509CRL list) {
                return list;
            }
        }
        throw new UnusablePemException(path + " holds no " + what);
    }

    private PemBlock privateKeyBlock(String wanted) throws IOException {
        PemBlock block =
                first(".*PRIVATE KEY")
                        .orElseThrow(() -> new UnusablePemException(path + " holds no " + wanted));
        if (block.isEncrypted()) {
            throw new UnusablePemException(
                    "%s holds an encrypted private key (%s): decrypt it with `openssl pkey`"
                            .formatted(path, block.label()));
        }
        if (block.label().startsWith("OPENSSH")) {
            throw new UnusablePemException(
                    path + " holds a key of OpenSSH: convert it with `ssh-keygen -p -m PKCS8`");
        }
        return block;
    }

    private Optional<PemBlock> first(String labels) throws IOException {
        return PemBlock.all(content()).stream()
                .filter(block -> block.label().matches(labels))
                .findFirst();
    }

    /// Parses the wanted blocks, or the whole file if it has no blocks.
    private <T> List<T> decodeAll(Predicate<PemBlock> wanted, String what, Parser<T> parser)
            throws IOException {
        byte[] content = content();
        List<PemBlock> blocks = PemBlock.all(content);
        if (blocks.isEmpty()) {
            return List.of(decode(what, () -> parser.parse(new ByteArrayInputStream(content))));
        }
        List<T> parsed = new ArrayList<>();
        for (PemBlock block : blocks) {
            if (wanted.test(block)) {
                parsed.add(
                        decode(
                                what + " in line " + block.line(),
                                () -> parser.parse(new ByteArrayInputStream(block.der()))));
            }
        }
        return parsed;
    }

    private byte[] content() throws IOException {
        try {
            return Files.readAllBytes(path);
        } catch (NoSuchFileException missing) {
            throw new UnusablePemException(path + " does not exist", missing);
        } catch (IOException unreadable) {
            throw new UnusablePemException(path + " cannot be read: " + unreadable, unreadable);
        }
    }

    // BouncyCastle reports malformed input by many unchecked exceptions.
    @SuppressWarnings("IllegalCatch")
    private <T> T decode(String what, Decoding<T> decoding) throws UnusablePemException {
        try {
            return decoding.run();
        } catch (IOException | GeneralSecurityException | RuntimeException malformed) {
            throw new UnusablePemException(
                    path + " holds no usable " + what + ": " + malformed.getMessage(), malformed);
        }
    }

    private static CertificateFactory x509() throws CertificateException {
        return CertificateFactory.getInstance("X.509");
    }
}

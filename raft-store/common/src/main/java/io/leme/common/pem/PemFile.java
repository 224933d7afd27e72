package io.leme.common.pem;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/// The content of a PEM file, which may have certificates, keys and other text in any order. Keys
/// may have any format that OpenSSL writes, without a password. Every error names the file.
public final class PemFile {
    private final String name;
    private final byte[] content;
    private final List<PemBlock> blocks;

    private interface Decoder<T> {
        T decode(byte[] der) throws IOException, GeneralSecurityException;
    }

    /// Reads a file. Skips an incomplete block, as Go does, but with a warning.
    public PemFile(Path path) throws IOException {
        this(path.toString(), read(path));
        incompleteBlock()
                .ifPresent(problem ->
                        LoggerFactory.getLogger(PemFile.class)
                                .warn("{}, which is skipped", problem));
    }

    /// @param name of the content in errors
    public PemFile(String name, byte[] content) {
        this.name = name;
        this.content = content;
        this.blocks = PemBlock.all(content);
    }

    /// Reads a file that may be half written, so an incomplete block is an error.
    public static PemFile complete(Path path) throws IOException {
        var file = new PemFile(path.toString(), read(path));
        Optional<String> problem = file.incompleteBlock();
        if (problem.isPresent()) {
            throw new UnusablePemException(problem.get());
        }
        return file;
    }

    /// Names the first block whose `BEGIN` or `END` line is damaged or missing.
    public Optional<String> incompleteBlock() {
        return PemBlock.firstIncomplete(content).stream()
                .mapToObj(line -> name + " has an incomplete PEM block in line " + line)
                .findFirst();
    }

    private static byte[] read(Path path) throws IOException {
        try {
            return Files.readAllBytes(path);
        } catch (NoSuchFileException missing) {
            throw new UnusablePemException(path + " does not exist", missing);
        } catch (IOException unreadable) {
            throw new UnusablePemException(path + " cannot be read: " + unreadable, unreadable);
        }
    }

    public String name() {
        return name;
    }

    /// Returns all certificates, at least one, in the order of the file. The file may also be in
    /// DER format.
    public List<X509Certificate> certificates() throws IOException {
        return blocks.isEmpty()
                ? atLeastOne("certificate", decode("certificate", () -> content, PemFile::chain))
                : pemCertificates();
    }

    /// Like [#certificates], but refuses DER, as Kubernetes does.
    public List<X509Certificate> pemCertificates() throws IOException {
        List<X509Certificate> found = new ArrayList<>();
        for (PemBlock block : blocks) {
            found.addAll(certificatesIn(block));
        }
        return atLeastOne("certificate", found);
    }

    /// Returns the certificates of all blocks that can be decoded.
    public List<X509Certificate> readableCertificates() {
        List<X509Certificate> found = new ArrayList<>();
        for (PemBlock block : blocks) {
            try {
                found.addAll(certificatesIn(block));
            } catch (IOException _) {
                // Skipped, as in a certificate pool of Go.
            }
        }
        return List.copyOf(found);
    }

    private List<X509Certificate> certificatesIn(PemBlock block) throws IOException {
        return block.isCertificate() ? decode("certificate", block, PemFile::chain) : List.of();
    }

    /// Returns the first private key.
    public PrivateKey privateKey() throws IOException {
        return decode("private key", privateKeyBlock("private key"), KeyEncodings::privateKey);
    }

    /// Returns the first public key, or else that of the first certificate, or else that of the
    /// private key.
    public PublicKey publicKey() throws IOException {
        List<PemBlock> alone = labelled("(RSA )?PUBLIC KEY");
        if (!alone.isEmpty()) {
            return decode("public key", alone.getFirst(), KeyEncodings::publicKey);
        }
        return labelled("(X509 )?CERTIFICATE").isEmpty()
                ? decode("private key", privateKeyBlock("public key"), KeyEncodings::publicKeyOf)
                : certificates().getFirst().getPublicKey();
    }

    /// Returns all public keys, at least one, including those of certificates and private keys.
    /// Encrypted keys are an error only if the file has nothing else.
    public List<PublicKey> publicKeys() throws IOException {
        List<PublicKey> keys = new ArrayList<>();
        for (PemBlock block : blocks) {
            certificatesIn(block).forEach(each -> keys.add(each.getPublicKey()));
            if (block.label().endsWith("PUBLIC KEY")) {
                keys.add(decode("public key", plain(block), KeyEncodings::publicKey));
            } else if (block.isPrivateKey() && !block.isEncrypted()) {
                keys.add(decode("private key", block, KeyEncodings::publicKeyOf));
            }
        }
        if (keys.isEmpty()) {
            for (PemBlock block : blocks) {
                plain(block);
            }
        }
        return atLeastOne("public key", keys);
    }

    /// Returns the list of revoked certificates. The file may also be in DER format.
    public X509CRL revocations() throws IOException {
        String what = "list of revoked certificates";
        Decoder<X509CRL> decoder =
                der -> (X509CRL) x509().generateCRL(new ByteArrayInputStream(der));
        List<X509CRL> lists = new ArrayList<>();
        for (PemBlock block : labelled("X509 CRL")) {
            lists.add(decode(what, block, decoder));
        }
        return blocks.isEmpty()
                ? decode(what, () -> content, decoder)
                : atLeastOne(what, lists).getFirst();
    }

    private PemBlock privateKeyBlock(String wanted) throws IOException {
        return plain(atLeastOne(wanted, labelled(".*PRIVATE KEY")).getFirst());
    }

    private PemBlock plain(PemBlock block) throws IOException {
        if (block.isEncrypted()) {
            throw new UnusablePemException(
                    "%s holds an encrypted private key (%s): decrypt it with `openssl pkey`"
                            .formatted(name, block.label()));
        }
        if (block.label().startsWith("OPENSSH")) {
            throw new UnusablePemException(
                    name + " holds a key of OpenSSH: convert it with `ssh-keygen -p -m PKCS8`");
        }
        return block;
    }

    private List<PemBlock> labelled(String pattern) {
        return blocks.stream().filter(block -> block.label().matches(pattern)).toList();
    }

    private <T> List<T> atLeastOne(String what, List<T> found) throws IOException {
        if (found.isEmpty()) {
            throw new UnusablePemException(name + " holds no " + what);
        }
        return List.copyOf(found);
    }

    private <T> T decode(String what, PemBlock block, Decoder<T> decoder) throws IOException {
        return decode(what + " in line " + block.line(), block::der, decoder);
    }

    // BouncyCastle reports malformed input by many unchecked exceptions.
    @SuppressWarnings("IllegalCatch")
    private <T> T decode(String what, Supplier<byte[]> der, Decoder<T> decoder) throws IOException {
        try {
            return decoder.decode(der.get());
        } catch (IOException | GeneralSecurityException | RuntimeException malformed) {
            throw new UnusablePemException(
                    name + " holds no usable " + what + ": " + malformed.getMessage(), malformed);
        }
    }

    private static List<X509Certificate> chain(byte[] der) throws CertificateException {
        return x509().generateCertificates(new ByteArrayInputStream(der)).stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    private static CertificateFactory x509() throws CertificateException {
        return CertificateFactory.getInstance("X.509");
    }
}

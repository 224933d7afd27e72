package io.leme.machinery.pki;

import io.leme.common.pem.PemBlock;
import io.leme.common.x509.ParsedCertificate;
import io.leme.common.x509.PublicKeyInfo;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads the key of a PodCertificateRequest, and the chain that a signer has issued for it. Errors
/// are in the words of kube-apiserver.
public final class PodCertificates {
    private static final Set<Integer> RSA_BITS = Set.of(3072, 4096);

    private PodCertificates() {}

    /// Why a request is refused.
    ///
    /// @param key what is wrong about the key, such as its size; empty for other problems
    public record Problem(String key, String why) {}

    /// The first certificate of a chain.
    public record Leaf(
            Instant notBefore, Instant notAfter, List<String> dnsNames, List<String> emails) {}

    /// Checks that the key is one that kubelets make, and that the requester has its private part.
    ///
    /// @param stub a PKCS #10 request in DER
    public static Optional<Problem> problem(byte[] stub) {
        CertificateRequest request;
        try {
            request = new CertificateRequest(stub);
        } catch (CertificateParsingException _) {
            return Optional.of(new Problem("", "must be a valid PKCS#10 CSR"));
        }
        return keyProblem(request.key())
                .or(() ->
                        request.signatureProblem().map(_ -> new Problem("", "invalid signature")));
    }

    private static Optional<Problem> keyProblem(PublicKeyInfo key) {
        return switch (key.kind()) {
            case ECDSA, ED25519 -> Optional.empty();
            case RSA ->
                    RSA_BITS.contains(key.rsaBits())
                            ? Optional.empty()
                            : Optional.of(
                                    new Problem(
                                            key.rsaBits() + "-bit modulus",
                                            "RSA keys must have modulus size 3072 or 4096"));
            case ECDSA_P224 ->
                    Optional.of(
                            new Problem(
                                    "curve P-224",
                                    "elliptic public keys must use curve P256, P384, or P521"));
            case OTHER ->
                    Optional.of(
                            new Problem(
                                    "",
                                    "unknown public key type; supported types are"
                                            + " Ed25519, ECDSA, and RSA"));
        };
    }

    /// The key of a request, as a SubjectPublicKeyInfo; empty if the request can't be read.
    public static Optional<byte[]> key(byte[] stub) {
        try {
            return Optional.of(new CertificateRequest(stub).key().encoded());
        } catch (CertificateParsingException _) {
            return Optional.empty();
        }
    }

    /// @param chain PEM
    /// @param key the requested key, as a SubjectPublicKeyInfo
    /// @throws PkiException unless all blocks are certificates, and the first one is for the key
    public static Leaf leaf(String chain, byte[] key) {
        List<PemBlock> blocks = PemBlock.strict(chain.getBytes(StandardCharsets.UTF_8));
        if (blocks.isEmpty()) {
            throw new PkiException(
                    "issued certificate chain must contain at least one certificate");
        }
        ParsedCertificate leaf = certificate(blocks.getFirst(), "leaf");
        if (!Arrays.equals(leaf.key().encoded(), key)) {
            throw new PkiException("leaf certificate was not issued to the requested public key");
        }
        for (PemBlock block : blocks.subList(1, blocks.size())) {
            var _ = certificate(block, "intermediate");
        }
        return new Leaf(
                leaf.notBefore(), leaf.notAfter(), leaf.names().dnsNames(), leaf.names().emails());
    }

    private static ParsedCertificate certificate(PemBlock block, String role) {
        if (!block.label().equals("CERTIFICATE")) {
            throw new PkiException(
                    "issued certificate chain must consist entirely of CERTIFICATE PEM blocks");
        }
        try {
            return new ParsedCertificate(block.der());
        } catch (CertificateParsingException malformed) {
            throw new PkiException(role + " certificate does not parse as valid X.509", malformed);
        }
    }
}

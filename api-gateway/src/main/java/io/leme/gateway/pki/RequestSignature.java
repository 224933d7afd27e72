package io.leme.gateway.pki;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.CertificationRequest;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.pkcs.RSASSAPSSparams;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.util.PublicKeyFactory;
import org.bouncycastle.operator.DefaultDigestAlgorithmIdentifierFinder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcDefaultDigestProvider;

/// Checks that a request for a certificate (PKCS #10) is signed with the key in it. The algorithms
/// and the messages are those of kube-apiserver.
public final class RequestSignature {
    private static final String UNSUPPORTED =
            "x509: cannot verify signature: algorithm unimplemented";
    private static final int MIN_RSA_BITS = 1024;

    private static final Map<ASN1ObjectIdentifier, String> RSA =
            Map.of(
                    PKCSObjectIdentifiers.sha1WithRSAEncryption, "SHA1withRSA",
                    PKCSObjectIdentifiers.sha256WithRSAEncryption, "SHA256withRSA",
                    PKCSObjectIdentifiers.sha384WithRSAEncryption, "SHA384withRSA",
                    PKCSObjectIdentifiers.sha512WithRSAEncryption, "SHA512withRSA",
                    PKCSObjectIdentifiers.id_RSASSA_PSS, "RSASSA-PSS");
    private static final Map<ASN1ObjectIdentifier, PSSParameterSpec> PSS_BY_DIGEST =
            Map.of(
                    NISTObjectIdentifiers.id_sha256, pss(MGF1ParameterSpec.SHA256, 32),
                    NISTObjectIdentifiers.id_sha384, pss(MGF1ParameterSpec.SHA384, 48),
                    NISTObjectIdentifiers.id_sha512, pss(MGF1ParameterSpec.SHA512, 64));
    private static final Set<ASN1ObjectIdentifier> ECDSA =
            Set.of(
                    X9ObjectIdentifiers.ecdsa_with_SHA1,
                    X9ObjectIdentifiers.ecdsa_with_SHA256,
                    X9ObjectIdentifiers.ecdsa_with_SHA384,
                    X9ObjectIdentifiers.ecdsa_with_SHA512);
    private static final Set<ASN1ObjectIdentifier> CURVES =
            Set.of(
                    SECObjectIdentifiers.secp224r1,
                    SECObjectIdentifiers.secp256r1,
                    SECObjectIdentifiers.secp384r1,
                    SECObjectIdentifiers.secp521r1);

    private final byte[] signed;
    private final byte[] signature;
    private final AlgorithmIdentifier algorithm;
    private final SubjectPublicKeyInfo key;

    private RequestSignature(byte[] der) throws IOException {
        ASN1Sequence parts = ASN1Sequence.getInstance(der);
        CertificationRequest request = CertificationRequest.getInstance(parts);
        // DER would sort the attributes, but they were signed in their order.
        this.signed = parts.getObjectAt(0).toASN1Primitive().getEncoded(ASN1Encoding.DL);
        this.signature = request.getSignature().getBytes();
        this.algorithm = request.getSignatureAlgorithm();
        this.key = request.getCertificationRequestInfo().getSubjectPublicKeyInfo();
    }

    /// Why a request is not valid; empty if it is.
    // BouncyCastle reports malformed input by many unchecked exceptions.
    @SuppressWarnings("IllegalCatch")
    public static Optional<String> problem(byte[] der) {
        try {
            return new RequestSignature(der).verify();
        } catch (IOException
                | GeneralSecurityException
                | OperatorCreationException
                | RuntimeException _) {
            return Optional.of("asn1: structure error: malformed certificate request");
        }
    }

    private Optional<String> verify()
            throws IOException, GeneralSecurityException, OperatorCreationException {
        ASN1ObjectIdentifier used = algorithm.getAlgorithm();
        if (used.equals(PKCSObjectIdentifiers.md5WithRSAEncryption)) {
            return Optional.of("x509: cannot verify signature: insecure algorithm MD5-RSA");
        }
        String rsa = RSA.get(used);
        if (rsa != null && hasKey(PKCSObjectIdentifiers.rsaEncryption)) {
            return verifyRsa(Signature.getInstance(rsa));
        }
        if (ECDSA.contains(used) && hasKey(X9ObjectIdentifiers.id_ecPublicKey)) {
            return verifyEcdsa();
        }
        if (used.equals(EdECObjectIdentifiers.id_Ed25519) && hasKey(used)) {
            return unless(
                    verifies(Signature.getInstance("Ed25519")),
                    "x509: Ed25519 verification failure");
        }
        return Optional.of(UNSUPPORTED);
    }

    private Optional<String> verifyRsa(Signature verifier)
            throws IOException, GeneralSecurityException {
        if (algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.id_RSASSA_PSS)) {
            RSASSAPSSparams given = RSASSAPSSparams.getInstance(algorithm.getParameters());
            PSSParameterSpec pss = PSS_BY_DIGEST.get(given.getHashAlgorithm().getAlgorithm());
            if (pss == null || pss.getSaltLength() != given.getSaltLength().intValue()) {
                return Optional.of(UNSUPPORTED);
            }
            verifier.setParameter(pss);
        }
        int bits = RSAPublicKey.getInstance(key.parsePublicKey()).getModulus().bitLength();
        if (bits < MIN_RSA_BITS) {
            return Optional.of("crypto/rsa: " + bits + "-bit keys are insecure");
        }
        return unless(verifies(verifier), "crypto/rsa: verification error");
    }

    /// With BouncyCastle, because the JDK lacks the curve P-224.
    private Optional<String> verifyEcdsa() throws IOException, OperatorCreationException {
        if (!(key.getAlgorithm().getParameters() instanceof ASN1ObjectIdentifier curve)
                || !CURVES.contains(curve)) {
            return Optional.of("x509: unsupported elliptic curve");
        }
        AlgorithmIdentifier digest = new DefaultDigestAlgorithmIdentifierFinder().find(algorithm);
        var verifier =
                new DSADigestSigner(
                        new ECDSASigner(), BcDefaultDigestProvider.INSTANCE.get(digest));
        verifier.init(false, PublicKeyFactory.createKey(key));
        verifier.update(signed, 0, signed.length);
        return unless(verifier.verifySignature(signature), "x509: ECDSA verification failure");
    }

    private boolean verifies(Signature verifier) throws IOException, GeneralSecurityException {
        PublicKey converted = PemFiles.converter().getPublicKey(key);
        verifier.initVerify(converted);
        verifier.update(signed);
        try {
            return verifier.verify(signature);
        } catch (SignatureException malformed) {
            return false;
        }
    }

    private boolean hasKey(ASN1ObjectIdentifier type) {
        return key.getAlgorithm().getAlgorithm().equals(type);
    }

    private static Optional<String> unless(boolean valid, String problem) {
        return valid ? Optional.empty() : Optional.of(problem);
    }

    private static PSSParameterSpec pss(MGF1ParameterSpec digest, int saltBytes) {
        return new PSSParameterSpec(digest.getDigestAlgorithm(), "MGF1", digest, saltBytes, 1);
    }
}

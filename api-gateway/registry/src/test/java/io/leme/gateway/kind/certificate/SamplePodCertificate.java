package io.leme.gateway.kind.certificate;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/// The key of a pod, with a request for it and certificates that it has signed itself.
public record SamplePodCertificate(KeyPair keys) {
    private static final X500Name NAME = new X500Name("CN=pod");

    /// @param algorithm `Ed25519`, `EC`, `Ed448`, or `RSA` for a key that is too short
    public static SamplePodCertificate withKey(String algorithm) {
        try {
            var generator = KeyPairGenerator.getInstance(algorithm);
            if (algorithm.equals("RSA")) {
                generator.initialize(1024);
            }
            return new SamplePodCertificate(generator.generateKeyPair());
        } catch (GeneralSecurityException missing) {
            throw new AssertionError(missing);
        }
    }

    /// A valid PodCertificateRequest for the pod `p`, in JSON with single quotes.
    public String request(String name, String node) {
        return request(name, node, this);
    }

    /// @param holder signs the request
    String request(String name, String node, SamplePodCertificate holder) {
        try {
            byte[] stub =
                    new JcaPKCS10CertificationRequestBuilder(NAME, keys.getPublic())
                            .build(holder.signer())
                            .getEncoded();
            return """
            {'metadata':{'name':'%s'},'spec':{'signerName':'example.com/s','podName':'p',
             'podUID':'1','serviceAccountName':'default','serviceAccountUID':'2',
             'nodeName':'%s','nodeUID':'3','stubPKCS10Request':'%s'}}
            """
                    .formatted(name, node, Base64.getEncoder().encodeToString(stub));
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }

    /// In PEM.
    ///
    /// @param name a DNS name, or a mailbox if it has an `@`
    public String certificate(Instant from, Instant to, String name) {
        int type = name.contains("@") ? GeneralName.rfc822Name : GeneralName.dNSName;
        try {
            byte[] der =
                    new JcaX509v3CertificateBuilder(
                                    NAME,
                                    BigInteger.ONE,
                                    Date.from(from),
                                    Date.from(to),
                                    NAME,
                                    keys.getPublic())
                            .addExtension(
                                    Extension.subjectAlternativeName,
                                    false,
                                    new GeneralNames(new GeneralName(type, name)))
                            .build(signer())
                            .getEncoded();
            return "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                    .formatted(Base64.getEncoder().encodeToString(der));
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }

    private ContentSigner signer() {
        String algorithm =
                switch (keys.getPublic()) {
                    case EdECPublicKey edwards -> edwards.getParams().getName();
                    case RSAPublicKey _ -> "SHA256withRSA";
                    default -> "SHA256withECDSA";
                };
        try {
            return new JcaContentSignerBuilder(algorithm).build(keys.getPrivate());
        } catch (OperatorCreationException missing) {
            throw new AssertionError(missing);
        }
    }
}

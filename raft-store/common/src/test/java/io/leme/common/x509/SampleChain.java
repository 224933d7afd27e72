package io.leme.common.x509;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.DERPrintableString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v1CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// Certificates from a line like `root length=0; middle; leaf for=client`: each is a common name
/// and options. Unless options say otherwise, the first is trusted and signs itself, every other is
/// signed by the one before it, all but the last are authorities, and the last is the leaf, which
/// is sent with those that are not trusted. Certificates of one name have one key.
///
/// [SampleExtensions] has the options for extensions.
public final class SampleChain {
    static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private static final Provider PROVIDER = new BouncyCastleProvider();
    private static final Map<String, KeyPair> KEYS = new ConcurrentHashMap<>();

    final List<X509Certificate> roots = new ArrayList<>();
    final List<X509Certificate> presented = new ArrayList<>();

    /// Present for the chain of a server.
    Optional<String> host = Optional.empty();

    private record Holder(X500Name name, KeyPair keys) {}

    SampleChain(String line) throws IOException, GeneralSecurityException {
        Map<String, Holder> holders = new HashMap<>();
        List<String> all = List.of(line.split("; ", -1));
        String previous = "";
        for (int i = 0; i < all.size(); i++) {
            List<String> words = List.of(all.get(i).split(" ", -1));
            String name = words.getFirst();
            Map<String, String> options = options(words.subList(1, words.size()));
            var own = new Holder(subject(name, options), keys(options.getOrDefault("key", name)));
            Holder issuer =
                    options.containsKey("self")
                            ? own
                            : holders.getOrDefault(options.getOrDefault("by", previous), own);
            boolean leaf = i == all.size() - 1;
            for (int copy = Integer.parseInt(options.getOrDefault("times", "1"));
                    copy > 0;
                    copy--) {
                place(issue(own, issuer, options, leaf, copy), options, i == 0, leaf);
            }
            holders.put(name, own);
            previous = name;
            host = Optional.ofNullable(options.get("host"));
        }
    }

    /// The DER of the leaf of such a chain.
    public static byte[] leafOf(String line) throws IOException, GeneralSecurityException {
        return new SampleChain(line).presented.getFirst().getEncoded();
    }

    ChainVerifier.Verified verify() throws CertificateException {
        var verifier = new ChainVerifier(roots);
        return host.isPresent()
                ? verifier.verifyServer(presented, host, NOW)
                : verifier.verifyClient(presented, NOW);
    }

    private void place(
            X509Certificate certificate, Map<String, String> options, boolean first, boolean leaf) {
        boolean trusted =
                options.containsKey("trusted") || (first && !options.containsKey("untrusted"));
        if (trusted) {
            roots.add(certificate);
        }
        if (leaf) {
            presented.addFirst(certificate);
        } else if (options.containsKey("sent") || !(trusted || options.containsKey("missing"))) {
            presented.add(certificate);
        }
    }

    private static Map<String, String> options(List<String> words) {
        Map<String, String> options = new HashMap<>();
        for (String word : words) {
            String[] parts = word.split("=", 2);
            options.put(parts[0], parts.length == 1 ? "" : parts[1]);
        }
        return options;
    }

    private static X500Name subject(String name, Map<String, String> options) throws IOException {
        // The option `string` has the DER of the name, in hexadecimal.
        ASN1Encodable value = new DERPrintableString(name);
        if (options.containsKey("utf8")) {
            value = new DERUTF8String(name);
        } else if (options.containsKey("string")) {
            value = ASN1Primitive.fromByteArray(HexFormat.of().parseHex(options.get("string")));
        }
        return new X500NameBuilder().addRDN(BCStyle.CN, value).build();
    }

    /// A name like `RSA:1024` selects the algorithm and the size.
    private static KeyPair keys(String name) throws GeneralSecurityException {
        String[] kind = (name.contains(":") ? name : "EC:256").split(":", -1);
        SecureRandom seeded = SecureRandom.getInstance("SHA1PRNG");
        seeded.setSeed(name.getBytes(StandardCharsets.UTF_8));
        KeyPairGenerator generator = KeyPairGenerator.getInstance(kind[0], PROVIDER);
        generator.initialize(Integer.parseInt(kind[1]), seeded);
        return KEYS.computeIfAbsent(name, _ -> generator.generateKeyPair());
    }

    private static String algorithm(KeyPair issuer, Map<String, String> options) {
        String digest = options.getOrDefault("digest", "SHA256");
        return switch (issuer.getPublic().getAlgorithm()) {
            case "EC" -> digest + "withECDSA";
            case "RSA" -> digest + (options.containsKey("pss") ? "withRSAandMGF1" : "withRSA");
            default -> "Ed25519";
        };
    }

    private static X509Certificate issue(
            Holder own, Holder issuer, Map<String, String> options, boolean leaf, int copy)
            throws IOException, GeneralSecurityException {
        var serial = new BigInteger(options.getOrDefault("serial", Integer.toString(copy)));
        Date start = day(options.containsKey("future") ? 1 : -30);
        Date end =
                day(
                        options.containsKey("expired")
                                ? -1
                                : Long.parseLong(options.getOrDefault("days", "30")));
        try {
            var signer =
                    new JcaContentSignerBuilder(algorithm(issuer.keys, options))
                            .setProvider(PROVIDER)
                            .build(issuer.keys.getPrivate());
            if (options.containsKey("forged")) {
                signer.getOutputStream().write(0);
            }
            X509CertificateHolder built;
            if (options.containsKey("v1")) {
                built =
                        new JcaX509v1CertificateBuilder(
                                        issuer.name,
                                        serial,
                                        start,
                                        end,
                                        own.name,
                                        own.keys.getPublic())
                                .build(signer);
            } else {
                var builder =
                        new JcaX509v3CertificateBuilder(
                                issuer.name, serial, start, end, own.name, own.keys.getPublic());
                new SampleExtensions(builder, options).addAll(leaf);
                built = builder.build(signer);
            }
            if (options.containsKey("digest-info")) {
                built = signedAgain(built, issuer, options.get("digest-info"));
            }
            return new JcaX509CertificateConverter().getCertificate(built);
        } catch (OperatorCreationException missing) {
            throw new IllegalStateException(missing);
        }
    }

    /// @param prefix the bytes that RSA signs before the digest, in hexadecimal
    private static X509CertificateHolder signedAgain(
            X509CertificateHolder built, Holder issuer, String prefix)
            throws IOException, GeneralSecurityException {
        Signature signer = Signature.getInstance("NONEwithRSA");
        signer.initSign(issuer.keys.getPrivate());
        signer.update(HexFormat.of().parseHex(prefix));
        byte[] content = built.toASN1Structure().getTBSCertificate().getEncoded();
        signer.update(MessageDigest.getInstance("SHA-256").digest(content));
        byte[] der = built.getEncoded();
        signer.sign(der, der.length - built.getSignature().length, built.getSignature().length);
        return new X509CertificateHolder(der);
    }

    private static Date day(long fromNow) {
        return Date.from(NOW.plus(Duration.ofDays(fromNow)));
    }
}

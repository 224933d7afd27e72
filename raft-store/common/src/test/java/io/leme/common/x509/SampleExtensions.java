package io.leme.common.x509;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.x509.AccessDescription;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.DistributionPoint;
import org.bouncycastle.asn1.x509.DistributionPointName;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;

/// The extensions that the options of a [SampleChain] ask for. Commas separate values.
record SampleExtensions(X509v3CertificateBuilder builder, Map<String, String> options) {
    private static final Map<String, Integer> NAME_KINDS =
            Map.of(
                    "dns", GeneralName.dNSName,
                    "ip", GeneralName.iPAddress,
                    "email", GeneralName.rfc822Name,
                    "uri", GeneralName.uniformResourceIdentifier,
                    "directory", GeneralName.directoryName);
    private static final Map<String, KeyPurposeId> PURPOSES =
            Map.of(
                    "client", KeyPurposeId.id_kp_clientAuth,
                    "server", KeyPurposeId.id_kp_serverAuth,
                    "mail", KeyPurposeId.id_kp_emailProtection,
                    "any", KeyPurposeId.anyExtendedKeyUsage);
    private static final Map<String, Integer> USAGES =
            Map.of(
                    "none",
                    0,
                    "signature",
                    KeyUsage.digitalSignature,
                    "certificates",
                    KeyUsage.keyCertSign);

    void addAll(boolean leaf) throws IOException {
        addBasicConstraints(leaf);
        for (ASN1Encodable usage : values("usage", name -> new KeyUsage(USAGES.get(name)))) {
            builder.addExtension(Extension.keyUsage, true, usage);
        }
        addList(Extension.extendedKeyUsage, false, values("for", PURPOSES::get));
        addList(Extension.subjectAlternativeName, false, names(""));
        addNameConstraints();
        addPolicies();
        if (options.containsKey("locations")) {
            var uri = new GeneralName(GeneralName.uniformResourceIdentifier, "a:b");
            var access = new AccessDescription(AccessDescription.id_ad_caIssuers, uri);
            var name = new DistributionPointName(new GeneralNames(uri));
            var point = new DistributionPoint(name, null, null);
            addList(Extension.authorityInfoAccess, false, List.of(access));
            addList(Extension.cRLDistributionPoints, false, List.of(point));
        }
        if (options.containsKey("raw")) {
            String[] raw = options.get("raw").split(":", -1);
            builder.addExtension(
                    new ASN1ObjectIdentifier(raw[0]), false, HexFormat.of().parseHex(raw[1]));
        }
        if (options.containsKey("unknown")) {
            builder.addExtension(
                    new ASN1ObjectIdentifier("1.2.3.4"),
                    options.get("unknown").equals("critical"),
                    DERNull.INSTANCE);
        }
    }

    private void addBasicConstraints(boolean leaf) throws IOException {
        if (!options.containsKey("no-constraints")) {
            builder.addExtension(
                    Extension.basicConstraints,
                    true,
                    options.containsKey("length")
                            ? new BasicConstraints(Integer.parseInt(options.get("length")))
                            : new BasicConstraints(!leaf && !options.containsKey("no-ca")));
        }
    }

    private void addNameConstraints() throws IOException {
        List<ASN1Encodable> both = new ArrayList<>();
        for (String prefix : List.of("permit-", "exclude-")) {
            List<DERSequence> subtrees = names(prefix).stream().map(DERSequence::new).toList();
            if (!subtrees.isEmpty()) {
                both.add(
                        new DERTaggedObject(
                                false, prefix.equals("permit-") ? 0 : 1, sequence(subtrees)));
            }
        }
        addList(Extension.nameConstraints, !options.containsKey("lenient"), both);
    }

    private void addPolicies() throws IOException {
        addList(Extension.certificatePolicies, true, values("policy", SampleExtensions::policies));
        addList(Extension.policyMappings, true, values("map", SampleExtensions::policies));
        List<ASN1Encodable> limits =
                new ArrayList<>(
                        values("explicit", count -> new DERTaggedObject(false, 0, number(count))));
        limits.addAll(values("no-mapping", count -> new DERTaggedObject(false, 1, number(count))));
        addList(Extension.policyConstraints, true, limits);
        for (ASN1Encodable count : values("no-any", SampleExtensions::number)) {
            builder.addExtension(Extension.inhibitAnyPolicy, true, count);
        }
    }

    /// A sequence of the policies in a text like `1` or `1:any`.
    private static ASN1Encodable policies(String text) {
        return sequence(
                List.of(text.split(":", -1)).stream()
                        .map(each -> each.equals("any") ? "2.5.29.32.0" : "1.2.3." + each)
                        .map(ASN1ObjectIdentifier::new)
                        .toList());
    }

    private static ASN1Encodable number(String text) {
        return new ASN1Integer(Long.parseLong(text));
    }

    private List<ASN1Encodable> names(String prefix) {
        return NAME_KINDS.keySet().stream()
                .sorted()
                .flatMap(kind ->
                        values(prefix + kind, name -> new GeneralName(NAME_KINDS.get(kind), name))
                                .stream())
                .toList();
    }

    private List<ASN1Encodable> values(String option, Function<String, ASN1Encodable> encoding) {
        return options.containsKey(option)
                ? List.of(options.get(option).split(",", -1)).stream().map(encoding).toList()
                : List.of();
    }

    private void addList(ASN1ObjectIdentifier type, boolean critical, List<ASN1Encodable> values)
            throws IOException {
        if (!values.isEmpty()) {
            builder.addExtension(type, critical, sequence(values));
        }
    }

    private static DERSequence sequence(List<? extends ASN1Encodable> elements) {
        return new DERSequence(elements.toArray(ASN1Encodable[]::new));
    }
}

package io.leme.common.x509;

import io.leme.common.x509.der.Der;
import io.leme.common.x509.der.StringType;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The name of a subject or an issuer. Two names are equal if their bytes are.
public final class DistinguishedName {
    private static final String COMMON_NAME = "2.5.4.3";
    private static final String ORGANIZATION = "2.5.4.10";

    private final byte[] encoded;
    private final List<Attribute> attributes = new ArrayList<>();

    private record Attribute(String type, String value) {}

    private DistinguishedName(Der name, boolean onlyStrings) throws CertificateParsingException {
        this.encoded = name.encoded();
        for (Der part : name.rest(Der.SET)) {
            for (Der attribute : part.rest(Der.SEQUENCE)) {
                String type = attribute.nextIdentifier();
                Optional<String> value = StringType.decode(attribute.next());
                if (value.isPresent()) {
                    attributes.add(new Attribute(type, value.get()));
                } else if (onlyStrings) {
                    throw new CertificateParsingException(
                            "x509: invalid RDNSequence: unsupported string type in " + type);
                }
            }
        }
    }

    /// Refuses a value of an unknown type, as Go does in a certificate.
    static DistinguishedName ofCertificate(Der name) throws CertificateParsingException {
        return new DistinguishedName(name, true);
    }

    /// Leaves out a value of an unknown type, as Go does in a signing request.
    public static DistinguishedName ofRequest(Der name) throws CertificateParsingException {
        return new DistinguishedName(name, false);
    }

    /// The last of the common names; empty without one.
    public String commonName() {
        List<String> names = values(COMMON_NAME);
        return names.isEmpty() ? "" : names.getLast();
    }

    public List<String> organizations() {
        return values(ORGANIZATION);
    }

    /// The values of an attribute, in their order.
    ///
    /// @param type an object identifier with dots
    public List<String> values(String type) {
        return attributes.stream()
                .filter(attribute -> attribute.type.equals(type))
                .map(Attribute::value)
                .toList();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DistinguishedName name && Arrays.equals(encoded, name.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }
}

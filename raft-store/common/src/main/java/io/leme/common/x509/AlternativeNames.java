package io.leme.common.x509;

import io.leme.common.x509.der.Der;
import io.leme.common.x509.der.StringType;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.List;

/// The subject alternative names of the four kinds that Go reads.
///
/// @param addresses each of 4 or 16 bytes
public record AlternativeNames(
        List<String> dnsNames, List<String> emails, List<byte[]> addresses, List<String> uris) {
    public static final AlternativeNames NONE =
            new AlternativeNames(List.of(), List.of(), List.of(), List.of());

    /// The identifier of the extension.
    public static final String EXTENSION = "2.5.29.17";

    static final int EMAIL = Der.PRIMITIVE_0 + 1;
    static final int DNS = Der.PRIMITIVE_0 + 2;
    static final int URI = Der.PRIMITIVE_0 + 6;
    static final int ADDRESS = Der.PRIMITIVE_0 + 7;

    public AlternativeNames {
        dnsNames = List.copyOf(dnsNames);
        emails = List.copyOf(emails);
        addresses = List.copyOf(addresses);
        uris = List.copyOf(uris);
    }

    /// @param extension the value of the extension
    public static AlternativeNames parse(byte[] extension) throws CertificateParsingException {
        List<String> dnsNames = new ArrayList<>();
        List<String> emails = new ArrayList<>();
        List<byte[]> addresses = new ArrayList<>();
        List<String> uris = new ArrayList<>();
        Der names = Der.of(extension).next(Der.SEQUENCE);
        while (names.hasNext()) {
            Der name = names.next();
            switch (name.tag()) {
                case DNS -> dnsNames.add(StringType.IA5.read(name));
                case EMAIL -> emails.add(StringType.IA5.read(name));
                case ADDRESS -> addresses.add(address(name.content()));
                case URI -> uris.add(uri(StringType.IA5.read(name)));
                default -> {}
            }
        }
        return new AlternativeNames(dnsNames, emails, addresses, uris);
    }

    public boolean isEmpty() {
        return dnsNames.isEmpty() && emails.isEmpty() && addresses.isEmpty() && uris.isEmpty();
    }

    private static byte[] address(byte[] address) throws CertificateParsingException {
        if (!IpAddresses.isLength(address.length)) {
            throw new CertificateParsingException(
                    "x509: cannot parse IP address of length " + address.length);
        }
        return address;
    }

    private static String uri(String uri) throws CertificateParsingException {
        var _ = UriHost.of(uri);
        return uri;
    }
}

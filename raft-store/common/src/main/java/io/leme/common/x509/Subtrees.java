package io.leme.common.x509;

import io.leme.common.x509.der.Der;
import io.leme.common.x509.der.StringType;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The permitted or the excluded names of a name constraint.
///
/// @param hasOtherKinds whether there are names that Go does not check, such as directory names
record Subtrees(
        DomainNames dnsNames,
        List<Network> networks,
        Set<Mailbox> mailboxes,
        DomainNames emailDomains,
        DomainNames uriDomains,
        boolean hasOtherKinds) {

    static Subtrees parse(Optional<Der> subtrees) throws CertificateParsingException {
        List<String> dnsNames = new ArrayList<>();
        List<Network> networks = new ArrayList<>();
        Set<Mailbox> mailboxes = new HashSet<>();
        List<String> emailDomains = new ArrayList<>();
        List<String> uriDomains = new ArrayList<>();
        boolean others = false;
        for (Der subtree : subtrees.orElseGet(() -> Der.of(new byte[0])).rest(Der.SEQUENCE)) {
            Der base = subtree.next();
            switch (base.tag()) {
                case AlternativeNames.DNS -> dnsNames.add(domain(base));
                case AlternativeNames.ADDRESS -> networks.add(Network.parse(base.content()));
                case AlternativeNames.URI -> uriDomains.add(uriDomain(base));
                case AlternativeNames.EMAIL -> {
                    if (StringType.IA5.read(base).contains("@")) {
                        mailboxes.add(Mailbox.parse(StringType.IA5.read(base)));
                    } else {
                        emailDomains.add(domain(base));
                    }
                }
                default -> others = true;
            }
        }
        return new Subtrees(
                new DomainNames(dnsNames),
                networks,
                mailboxes,
                new DomainNames(emailDomains),
                new DomainNames(uriDomains),
                others);
    }

    boolean isEmpty() {
        return dnsNames.isEmpty()
                && networks.isEmpty()
                && !hasEmails()
                && uriDomains.isEmpty()
                && !hasOtherKinds;
    }

    boolean hasEmails() {
        return !mailboxes.isEmpty() || !emailDomains.isEmpty();
    }

    boolean contains(byte[] address) {
        return networks.stream().anyMatch(network -> network.contains(address));
    }

    private static String domain(Der base) throws CertificateParsingException {
        String domain = StringType.IA5.read(base);
        if (!DomainNames.isValidConstraint(domain)) {
            throw new CertificateParsingException(
                    "x509: failed to parse constraint " + Quoted.text(domain));
        }
        return domain;
    }

    private static String uriDomain(Der base) throws CertificateParsingException {
        String domain = domain(base);
        if (IpAddresses.parse(domain).isPresent()) {
            throw new CertificateParsingException("x509: a URI constraint cannot be an IP address");
        }
        return domain;
    }

    /// @param bytes the length of an address
    /// @param version4 also true for addresses that are mapped to IPv6
    record Network(BigInteger prefix, int hostBits, int bytes, boolean version4) {
        static Network parse(byte[] addressAndMask) throws CertificateParsingException {
            int bytes = addressAndMask.length / 2;
            if (addressAndMask.length % 2 != 0 || !IpAddresses.isLength(bytes)) {
                throw new CertificateParsingException("x509: IP constraint of a wrong length");
            }
            var mask = new BigInteger(1, addressAndMask, bytes, bytes);
            int hostBits = bytes * Byte.SIZE - mask.bitCount();
            if (mask.signum() != 0 && mask.getLowestSetBit() != hostBits) {
                throw new CertificateParsingException("x509: IP constraint with an invalid mask");
            }
            byte[] address = Arrays.copyOf(addressAndMask, bytes);
            return new Network(
                    new BigInteger(1, address).shiftRight(hostBits),
                    hostBits,
                    bytes,
                    isVersion4(address));
        }

        boolean contains(byte[] address) {
            return address.length == bytes
                    && isVersion4(address) == version4
                    && new BigInteger(1, address).shiftRight(hostBits).equals(prefix);
        }

        private static boolean isVersion4(byte[] address) {
            return IpAddresses.of(address) instanceof Inet4Address;
        }
    }
}

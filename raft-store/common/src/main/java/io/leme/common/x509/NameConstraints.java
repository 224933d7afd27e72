package io.leme.common.x509;

import io.leme.common.x509.der.Der;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.util.Optional;

/// The names that an authority may certify. They apply to the alternative names of all certificates
/// below it, and never to a subject. A kind of name without a permitted subtree is free.
record NameConstraints(Subtrees permitted, Subtrees excluded) {
    static NameConstraints parse(byte[] extension) throws CertificateParsingException {
        Der both = Der.of(extension).last(Der.SEQUENCE);
        Subtrees permitted = Subtrees.parse(both.optional(Der.CONSTRUCTED_0));
        Subtrees excluded = Subtrees.parse(both.optional(Der.CONSTRUCTED_0 + 1));
        if (both.hasNext() || (permitted.isEmpty() && excluded.isEmpty())) {
            throw new CertificateParsingException("x509: invalid NameConstraints extension");
        }
        return new NameConstraints(permitted, excluded);
    }

    boolean hasOtherKinds() {
        return permitted.hasOtherKinds() || excluded.hasOtherKinds();
    }

    /// A name that can't be parsed is refused, also if its kind is free.
    void check(AlternativeNames names) throws CertificateException {
        for (byte[] address : names.addresses()) {
            require(
                    permitted.networks().isEmpty() || permitted.contains(address),
                    excluded.contains(address),
                    "IP address",
                    IpAddresses.of(address).getHostAddress());
        }
        for (String name : names.dnsNames()) {
            checkDomain(name, permitted.dnsNames(), excluded.dnsNames(), "DNS name");
        }
        for (String uri : names.uris()) {
            checkDomain(domainOf(uri), permitted.uriDomains(), excluded.uriDomains(), "URI host");
        }
        for (String email : names.emails()) {
            checkEmail(email);
        }
    }

    private static void checkDomain(
            String name, DomainNames allowed, DomainNames forbidden, String kind)
            throws CertificateException {
        if (!DomainNames.isValid(name)) {
            throw refusal(kind, name, "cannot be parsed");
        }
        require(allowed.isEmpty() || allowed.contains(name), forbidden.overlaps(name), kind, name);
    }

    private void checkEmail(String email) throws CertificateException {
        Mailbox mailbox = Mailbox.parse(email);
        require(
                !permitted.hasEmails()
                        || permitted.mailboxes().contains(mailbox)
                        || permitted.emailDomains().contains(mailbox.domain()),
                excluded.mailboxes().contains(mailbox)
                        || excluded.emailDomains().overlaps(mailbox.domain()),
                "email address",
                email);
    }

    private static String domainOf(String uri) throws CertificateException {
        return Optional.of(UriHost.of(uri))
                .filter(host -> !host.isEmpty() && !host.contains(":"))
                .filter(host -> IpAddresses.parse(host).isEmpty())
                .orElseThrow(() -> refusal("URI", uri, "has no domain to match"));
    }

    private static void require(boolean isPermitted, boolean isExcluded, String kind, String name)
            throws CertificateException {
        if (!isPermitted) {
            throw refusal(kind, name, "is not permitted by any constraint");
        }
        if (isExcluded) {
            throw refusal(kind, name, "is excluded by a constraint");
        }
    }

    private static CertificateException refusal(String kind, String name, String why) {
        return new CertificateException(
                "x509: a root or intermediate certificate is not authorized to sign for this name:"
                        + " %s %s %s".formatted(kind, Quoted.text(name), why));
    }
}

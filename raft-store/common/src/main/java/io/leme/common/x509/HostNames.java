package io.leme.common.x509;

import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Compares a host with the alternative names of a certificate. The common name never counts.
final class HostNames {
    private static final Pattern LABEL = Pattern.compile("\\w[\\w-]*+");

    private HostNames() {}

    /// @param host a name, or an address, which may be in brackets
    static boolean match(AlternativeNames names, String host) {
        Optional<InetAddress> address = address(host);
        if (address.isPresent()) {
            return names.addresses().stream().map(IpAddresses::of).anyMatch(address.get()::equals);
        }
        // Some letters beyond ASCII have a lower case in it.
        if (host.chars().anyMatch(each -> each > Byte.MAX_VALUE)) {
            return false;
        }
        String wanted = host.toLowerCase(Locale.ROOT);
        return names.dnsNames().stream()
                .anyMatch(name -> matches(name.toLowerCase(Locale.ROOT), wanted));
    }

    static void require(AlternativeNames names, String host) throws CertificateException {
        if (match(names, host)) {
            return;
        }
        List<String> valid =
                Stream.concat(
                                names.dnsNames().stream(),
                                names.addresses().stream()
                                        .map(each -> IpAddresses.of(each).getHostAddress()))
                        .toList();
        throw new CertificateException(
                valid.isEmpty()
                        ? "x509: certificate is not valid for any names, but wanted to match "
                                + host
                        : "x509: certificate is valid for %s, not %s"
                                .formatted(Quoted.plain(String.join(", ", valid)), host));
    }

    private static Optional<InetAddress> address(String host) {
        boolean brackets = host.startsWith("[") && host.endsWith("]");
        return IpAddresses.parse(brackets ? host.substring(1, host.length() - 1) : host);
    }

    /// Wildcards, and a dot at the end of the host, count only in well-formed names.
    private static boolean matches(String name, String host) {
        String relative = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        boolean wildcard = name.startsWith("*.");
        if (!isWellFormed(relative) || !isWellFormed(wildcard ? name.substring(2) : name)) {
            return name.equals(host) && !host.isEmpty() && !host.equals(".");
        }
        int dot = relative.indexOf('.');
        return wildcard
                ? dot > 0 && relative.substring(dot).equals(name.substring(1))
                : name.equals(relative);
    }

    private static boolean isWellFormed(String name) {
        return Stream.of(name.split("\\.", -1)).allMatch(LABEL.asMatchPredicate());
    }
}

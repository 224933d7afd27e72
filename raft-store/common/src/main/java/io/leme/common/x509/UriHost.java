package io.leme.common.x509;

import java.security.cert.CertificateParsingException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the host of a URI as Go's `url.Parse` does. `java.net.URI` refuses URIs that Go takes, and
/// finds no host in one with an underscore.
final class UriHost {
    private static final Pattern PARTS =
            Pattern.compile(
                    "(?<scheme>[A-Za-z][A-Za-z0-9+.-]*+:)?(?://(?<authority>[^/?#]*+))?"
                            + "(?<path>[^?#]*+)(?:\\?[^#]*+)?(?:#(?<fragment>.*+))?",
                    Pattern.DOTALL);
    private static final Pattern AUTHORITY =
            Pattern.compile(
                    "(?:(?<user>[\\w.:~!$&'()*+,;=%@-]*)@)?"
                            + "(?<host>\\[(?<address>[0-9A-Fa-f:.]++)(?:%25[\\w.~-]++)?]"
                            + "|[\\w.:~!$&'()*+,;=<>\"\\]-]*?)"
                            + "(?<port>:[0-9]*+)?");
    private static final Pattern HTTP = Pattern.compile("(?i)https?:");
    private static final Pattern CONTROL = Pattern.compile("^[^#\\p{Cntrl}]*+\\p{Cntrl}");
    private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final Pattern COLON_IN_FIRST_SEGMENT = Pattern.compile("^[^/:]*+:");

    private UriHost() {}

    /// Without the port; empty for a URI without a host.
    static String of(String uri) throws CertificateParsingException {
        Matcher parts = PARTS.matcher(uri);
        if (!parts.matches() || CONTROL.matcher(uri).find() || !isWellFormed(parts)) {
            throw refusal(uri);
        }
        String authority = parts.group("authority");
        return authority == null ? "" : host(authority, uri);
    }

    /// The rest of a URI like `urn:x` is opaque, and not decoded.
    private static boolean isWellFormed(Matcher parts) {
        String path = parts.group("path");
        boolean relative = parts.group("scheme") == null;
        boolean opaque = !relative && !path.startsWith("/");
        return !(relative && COLON_IN_FIRST_SEGMENT.matcher(path).find())
                && (opaque || !hasBadEscape(parts, "path"))
                && !hasBadEscape(parts, "fragment");
    }

    private static String host(String authority, String uri) throws CertificateParsingException {
        Matcher parts = AUTHORITY.matcher(authority);
        if (!parts.matches() || hasBadEscape(parts, "user")) {
            throw refusal(uri);
        }
        String host = parts.group("host");
        String address = parts.group("address");
        boolean valid =
                address == null
                        ? !host.contains(":") || (parts.group("port") != null && !isHttp(uri))
                        : address.contains(":") && IpAddresses.parse(address).isPresent();
        if (!valid || !DomainNames.isValid(authority.substring(parts.start("host")))) {
            throw refusal(uri);
        }
        return host;
    }

    /// In these schemes, only the colon before the port is allowed.
    private static boolean isHttp(String uri) {
        return HTTP.matcher(uri).lookingAt();
    }

    private static boolean hasBadEscape(Matcher parts, String group) {
        String text = parts.group(group);
        return text != null && BAD_ESCAPE.matcher(text).find();
    }

    private static CertificateParsingException refusal(String uri) {
        return new CertificateParsingException("x509: cannot parse URI " + Quoted.text(uri));
    }
}

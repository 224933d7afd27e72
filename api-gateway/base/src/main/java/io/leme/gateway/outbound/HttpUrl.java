package io.leme.gateway.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.machinery.meta.format.IpAddress;
import java.net.IDN;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The URL of a server or a proxy. Like Go and unlike `java.net.URI`, it takes hosts with
/// underscores or letters beyond ASCII, and escapes what a path may not contain.
///
/// @param scheme in lower case
/// @param host in ASCII, without brackets
/// @param explicitPort negative if the URL has none
/// @param path encoded; empty, or with a slash at its start
/// @param query encoded, without the question mark
public record HttpUrl(
        String scheme,
        Optional<UserInfo> user,
        String host,
        int explicitPort,
        String path,
        String query) {
    private static final Pattern REFERENCE =
            Pattern.compile(
                    "(?:(?<scheme>[a-zA-Z][a-zA-Z0-9+.-]*):)?"
                            + "(?://(?:(?<user>[^/?#]*)@)?(?<server>[^/?#]*))?"
                            + "(?<path>[^?#]*)(?:\\?(?<query>[^#]*))?(?:#.*)?");
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w-]{1,63}(\\.[\\w-]{1,63}){0,9}");

    private static final Pattern SERVER =
            Pattern.compile(
                    "(?:\\[(?<ip>[\\p{XDigit}.]*:[\\p{XDigit}:.]+(?:%25[\\w.-]+)?)]"
                            + "|(?<name>[\\w.~\\P{ASCII}-]+))(?::(?<port>\\d{1,5})?)?");
    private static final Pattern MALFORMED_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final Map<String, Integer> PORTS =
            Map.of("http", 80, "https", 443, "socks5", 1080, "socks5h", 1080);
    private static final String IN_PATHS = "/-._~$&+,:;=@";
    private static final String IN_ENCODED_PATHS = IN_PATHS + "%!'()*[]";

    /// A name and a password, decoded.
    public record UserInfo(String name, String password) {
        /// The value of a header field for basic authentication.
        public String basic() {
            return "Basic "
                    + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(UTF_8));
        }

        @Override
        public String toString() {
            return "***";
        }
    }

    /// @throws IllegalArgumentException with a reason that quotes nothing of the text
    public static HttpUrl parse(String text) {
        return parse(text, Set.of("http", "https"), "must be an http or https URL");
    }

    private static HttpUrl parse(String text, Set<String> schemes, String otherwise) {
        Matcher url = reference(text);
        String scheme = group(url, "scheme").toLowerCase(Locale.ROOT);
        if (!schemes.contains(scheme) || group(url, "server").isEmpty()) {
            throw new IllegalArgumentException(otherwise);
        }
        Matcher server = SERVER.matcher(group(url, "server"));
        if (!server.matches() || Integer.parseInt("0" + group(server, "port")) > 0xFFFF) {
            throw new IllegalArgumentException("invalid host or port");
        }
        return new HttpUrl(
                        scheme,
                        Optional.ofNullable(url.group("user")).map(HttpUrl::userInfo),
                        server.group("ip") == null
                                ? asciiName(group(server, "name"))
                                : decoded(group(server, "ip")),
                        server.group("port") == null ? -1 : Integer.parseInt(group(server, "port")),
                        "",
                        "")
                .with(group(url, "path"), group(url, "query"));
    }

    /// Like [#parse(String)], with the schemes of proxies.
    public static HttpUrl parseProxy(String text) {
        return parse(text, PORTS.keySet(), "must be an http, https or socks5 URL");
    }

    /// Spares a command the 10 ms in which [IDN] loads its tables, if the name is plain.
    static String asciiName(String name) {
        return name.isEmpty() || PLAIN_NAME.matcher(name).matches() ? name : IDN.toASCII(name);
    }

    /// The URL of an address, with the name by which it was found, if any.
    public static HttpUrl of(String scheme, InetSocketAddress address) {
        return new HttpUrl(
                scheme, Optional.empty(), address.getHostString(), address.getPort(), "", "");
    }

    /// The URL that a reference such as a `Location` means. Only one without a host keeps the user.
    ///
    /// @throws IllegalArgumentException as [#parse(String)] does
    HttpUrl resolve(String text) {
        Matcher other = reference(text);
        if (other.group("scheme") != null || other.group("server") != null) {
            HttpUrl url = parse(other.group("scheme") == null ? scheme + ":" + text : text);
            return url.with(withoutDots(url.path), url.query);
        }
        String next = group(other, "path");
        if (next.isEmpty()) {
            return with(path, Objects.requireNonNullElse(other.group("query"), query));
        }
        String folder = path.substring(0, Math.max(0, path.lastIndexOf('/'))) + "/";
        return with(
                withoutDots(next.startsWith("/") ? next : folder + next), group(other, "query"));
    }

    /// The same server and user. Escapes stay as they are.
    public HttpUrl with(String otherPath, String otherQuery) {
        return new HttpUrl(
                scheme,
                user,
                host,
                explicitPort,
                escaped(otherPath, IN_ENCODED_PATHS),
                escaped(otherQuery, IN_ENCODED_PATHS + "?\"<>\\^`{|}"));
    }

    /// What client-go makes of the URL of a server: the path has no dots, no doubled slashes and
    /// none at its end, and the query is that of the request alone.
    public HttpUrl forRequest(String requestQuery) {
        String clean = withoutDots(("/" + path).replaceAll("/+", "/"));
        return with(clean.replaceFirst("(?<=.)/$", ""), requestQuery);
    }

    /// With only those escapes that the decoded path needs, so that `%2F` becomes a slash.
    public HttpUrl withCanonicalEscapes() {
        return with(escapedPath(decoded(path)), query);
    }

    /// The scheme, the host and the port, in a form that is equal for one server.
    public HttpUrl origin() {
        return new HttpUrl(scheme, Optional.empty(), host.toLowerCase(Locale.ROOT), port(), "", "");
    }

    public boolean isSecure() {
        return scheme.equals("https");
    }

    /// Looks up no name.
    public boolean isLoopback() {
        return host.equalsIgnoreCase("localhost")
                || literal(host).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    public int port() {
        return explicitPort < 0 ? Objects.requireNonNull(PORTS.get(scheme)) : explicitPort;
    }

    /// The host as it stands in a URL, without a zone.
    public String bracketedHost() {
        return host.contains(":") ? "[" + host.replaceFirst("%.*", "") + "]" : host;
    }

    /// The value of `Host`.
    public String authority() {
        return bracketedHost() + (explicitPort < 0 ? "" : ":" + explicitPort);
    }

    /// Path and query.
    String target() {
        return (path.isEmpty() ? "/" : path) + (query.isEmpty() ? "" : "?" + query);
    }

    /// Without the password, and without the name, which is often a token.
    @Override
    public String toString() {
        return scheme + "://" + authority() + (path.isEmpty() && query.isEmpty() ? "" : target());
    }

    /// Empty if the host is a name.
    static Optional<InetAddress> literal(String host) {
        String address = host.contains("%") ? host.substring(0, host.indexOf('%')) : host;
        return IpAddress.isLiteral(address)
                ? Optional.of(InetAddress.ofLiteral(address))
                : Optional.empty();
    }

    /// Encodes a path as Go does.
    public static String escapedPath(String decoded) {
        return escaped(decoded, IN_PATHS);
    }

    /// Percent-encodes all but letters, digits and some other characters.
    public static String escaped(String text, String others) {
        var encoded = new StringBuilder();
        for (byte each : text.getBytes(UTF_8)) {
            if (each > 0 && (Character.isLetterOrDigit(each) || others.indexOf(each) >= 0)) {
                encoded.append((char) each);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(each));
            }
        }
        return encoded.toString();
    }

    private static Matcher reference(String text) {
        Matcher url = REFERENCE.matcher(text);
        if (text.chars().anyMatch(Character::isISOControl) || !url.matches()) {
            throw new IllegalArgumentException("invalid control character in URL");
        }
        if (MALFORMED_ESCAPE.matcher(group(url, "user") + "@" + group(url, "path")).find()) {
            throw new IllegalArgumentException("invalid URL escape");
        }
        return url;
    }

    private static String group(Matcher match, String name) {
        return Objects.requireNonNullElse(match.group(name), "");
    }

    private static UserInfo userInfo(String text) {
        if (!text.matches("[\\w.:~!$&'()*+,;=%@-]*")) {
            throw new IllegalArgumentException("invalid userinfo");
        }
        String[] parts = text.split(":", 2);
        return new UserInfo(decoded(parts[0]), parts.length == 1 ? "" : decoded(parts[1]));
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    }

    private static String withoutDots(String path) {
        Deque<String> kept = new ArrayDeque<>();
        String[] segments = path.split("/", -1);
        for (int i = 1; i < segments.length; i++) {
            boolean up = segments[i].equals("..");
            if (up) {
                kept.pollLast();
            }
            if (!up && !segments[i].equals(".")) {
                kept.add(segments[i]);
            } else if (i == segments.length - 1) {
                kept.add("");
            }
        }
        return "/" + String.join("/", kept);
    }
}

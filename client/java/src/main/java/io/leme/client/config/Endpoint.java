package io.leme.client.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The client address of one member.
///
/// @param host name or address; IPv6 addresses without brackets; the name of an in-process server
/// @param port 1 to 65535; unused in process
/// @param security derived from the scheme
public record Endpoint(String host, int port, Security security) {
    private static final int DEFAULT_PORT = 2379;
    private static final int MAX_PORT = 65_535;
    private static final String IN_PROCESS_SCHEME = "in-process:";

    /// [URI] finds no host in names that DNS and Go accept, such as `state_store` and `store.1a`.
    private static final Pattern AUTHORITY =
            Pattern.compile("(\\[.+]|\\w[\\w.-]*)(?::([0-9]{1,9})?)?");

    /// Whether TLS is used, with the rules of etcd's own client.
    public enum Security {
        /// `http://`: never TLS.
        PLAIN,
        /// `https://`: always TLS.
        TLS,
        /// No scheme: TLS if the client has TLS material.
        AS_CLIENT,
        /// `in-process:`: no network, because the server runs in the same JVM.
        IN_PROCESS
    }

    public Endpoint {
        if (host.isBlank()) {
            throw new IllegalArgumentException("an endpoint requires a host");
        }
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("not a port: " + port);
        }
    }

    /// Parses `http://host:port`, `https://host:port`, `host:port`, or `in-process:name`. The
    /// default port is 2379.
    ///
    /// @throws IllegalArgumentException if the text has another form
    public static Endpoint parse(String text) {
        if (text.startsWith(IN_PROCESS_SCHEME)) {
            String name = text.substring(IN_PROCESS_SCHEME.length());
            return new Endpoint(name, DEFAULT_PORT, Security.IN_PROCESS);
        }
        URI uri = uri(text.contains("://") ? text : "any://" + text, text);
        String scheme = uri.getScheme().toLowerCase(Locale.ROOT);
        Matcher authority = AUTHORITY.matcher(Objects.toString(uri.getRawAuthority(), ""));
        boolean hasPath = uri.getPath() != null && !uri.getPath().matches("/?");
        if (!authority.matches() || hasPath || uri.getQuery() != null) {
            throw new IllegalArgumentException("not an endpoint: " + text);
        }
        String host = authority.group(1);
        String address = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
        int port = authority.group(2) == null ? DEFAULT_PORT : Integer.parseInt(authority.group(2));
        return new Endpoint(address, port, security(scheme, text));
    }

    private static URI uri(String candidate, String text) {
        try {
            return new URI(candidate);
        } catch (URISyntaxException wrong) {
            throw new IllegalArgumentException("not an endpoint: " + text, wrong);
        }
    }

    private static Security security(String scheme, String text) {
        return switch (scheme) {
            case "http" -> Security.PLAIN;
            case "https" -> Security.TLS;
            case "any" -> Security.AS_CLIENT;
            default -> throw new IllegalArgumentException("not an endpoint: " + text);
        };
    }

    /// `host:port`, with brackets around an IPv6 address.
    public String authority() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    @Override
    public String toString() {
        return switch (security) {
            case PLAIN -> "http://" + authority();
            case TLS -> "https://" + authority();
            case AS_CLIENT -> authority();
            case IN_PROCESS -> IN_PROCESS_SCHEME + host;
        };
    }
}

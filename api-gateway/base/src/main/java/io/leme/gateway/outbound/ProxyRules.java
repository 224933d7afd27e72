package io.leme.gateway.outbound;

import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.IpNetwork;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses proxies by `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, as Go does.
final class ProxyRules {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyRules.class);
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d*)");

    private final Optional<HttpUrl> https;
    private final Optional<HttpUrl> http;
    private final List<Predicate<HttpUrl>> exemptions;

    ProxyRules(Map<String, String> environment) {
        https = proxy(environment, "HTTPS_PROXY");
        http = proxy(environment, "HTTP_PROXY");
        exemptions =
                Stream.of(variable(environment, "NO_PROXY").toLowerCase(Locale.ROOT).split(","))
                        .map(each -> exemption(each.strip()))
                        .toList();
    }

    /// Empty for a direct connection.
    ///
    /// @param address to which the URL's service was resolved. Either may be exempt, because
    ///   Kubernetes 1.37 looks at the address, and earlier releases at the name
    Optional<HttpUrl> proxyFor(HttpUrl url, Optional<InetSocketAddress> address) {
        return (url.isSecure() ? https : http)
                .filter(_ -> !isExempt(url.origin()))
                .filter(_ -> address.filter(this::isExempt).isEmpty());
    }

    private boolean isExempt(InetSocketAddress address) {
        var nameless =
                InetSocketAddress.createUnresolved(
                        address.getAddress().getHostAddress(), address.getPort());
        return Stream.of(address, nameless)
                .anyMatch(each -> isExempt(HttpUrl.of("https", each).origin()));
    }

    private boolean isExempt(HttpUrl origin) {
        return origin.isLoopback() || exemptions.stream().anyMatch(each -> each.test(origin));
    }

    private static String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        return value.isEmpty()
                ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "")
                : value;
    }

    private static Optional<HttpUrl> proxy(Map<String, String> environment, String name) {
        try {
            return Optional.of(variable(environment, name))
                    .filter(text -> !text.isEmpty())
                    .map(text ->
                            HttpUrl.parseProxy(text.contains("://") ? text : "http://" + text));
        } catch (IllegalArgumentException wrong) {
            LOG.warn("{} is ignored: {}", name, wrong.getMessage());
            return Optional.empty();
        }
    }

    private static Predicate<HttpUrl> exemption(String entry) {
        if (entry.equals("*")) {
            return _ -> true;
        }
        Optional<IpNetwork> network = IpNetwork.parse(entry);
        if (network.isPresent()) {
            return url ->
                    HttpUrl.literal(url.host())
                            .map(IpAddress::new)
                            .filter(network.get()::contains)
                            .isPresent();
        }
        Matcher parts = WITH_PORT.matcher(entry);
        if (!parts.matches()) {
            return host(entry);
        }
        String port = parts.group(2);
        return host(parts.group(1).replaceAll("^\\[|]$", ""))
                .and(url -> port.isEmpty() || port.equals(String.valueOf(url.port())));
    }

    /// A domain stands for its subdomains, and without a dot or `*.` at its start also for itself.
    private static Predicate<HttpUrl> host(String entry) {
        Optional<InetAddress> address = HttpUrl.literal(entry);
        if (address.isPresent()) {
            return url -> HttpUrl.literal(url.host()).equals(address);
        }
        String domain = entry.replaceFirst("^\\*?\\.", "");
        String start = domain.equals(entry) ? "." : "";
        try {
            String suffix = "." + HttpUrl.asciiName(domain);
            return url ->
                    !domain.isEmpty()
                            && (start + url.host()).endsWith(suffix)
                            && HttpUrl.literal(url.host()).isEmpty();
        } catch (IllegalArgumentException _) {
            return _ -> false;
        }
    }
}

package io.leme.store.config;

import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.config.DiscoverySettings.Tls;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.config.flag.Flag;
import io.leme.store.config.flag.FlagValues;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Parses the flags for the discovery of the initial members.
final class DiscoveryFlags {
    /// Each of these selects a kind of discovery.
    static final List<Flag> KINDS =
            List.of(Flag.DISCOVERY_SRV, Flag.DISCOVERY, Flag.DISCOVERY_ENDPOINTS);

    private final FlagValues values;

    DiscoveryFlags(FlagValues values) {
        this.values = values;
    }

    Optional<DiscoverySettings> settings() {
        if (isGiven(Flag.DISCOVERY_TOKEN) != isGiven(Flag.DISCOVERY_ENDPOINTS)) {
            values.problem("both --discovery-token and --discovery-endpoints must be set");
        }
        if (isGiven(Flag.DISCOVERY_SRV)) {
            String name = values.text(Flag.DISCOVERY_SRV_NAME);
            return Optional.of(
                    new DiscoverySettings.Dns(
                            values.text(Flag.DISCOVERY_SRV), name.isEmpty() ? "" : "-" + name));
        }
        if (isGiven(Flag.DISCOVERY_ENDPOINTS)) {
            return Optional.of(v3());
        }
        return url(Flag.DISCOVERY)
                .map(url -> new DiscoverySettings.V2(url, url(Flag.DISCOVERY_PROXY), timeout()));
    }

    /// The token from which ids are computed. That of a discovery service comes first, as in etcd.
    String token() {
        return values.given(Flag.DISCOVERY)
                .or(() -> values.given(Flag.DISCOVERY_TOKEN))
                .orElse(values.exact(Flag.INITIAL_CLUSTER_TOKEN));
    }

    /// An endpoint without a scheme has TLS if any flag asks for it.
    private DiscoverySettings v3() {
        if (isGiven(Flag.DISCOVERY_CERT) != isGiven(Flag.DISCOVERY_KEY)) {
            values.problem("--discovery-cert and --discovery-key need each other");
        }
        Tls tls =
                new Tls(
                        values.path(Flag.DISCOVERY_CACERT),
                        KeyFiles.of(
                                values.path(Flag.DISCOVERY_CERT), values.path(Flag.DISCOVERY_KEY)),
                        !values.isOn(Flag.DISCOVERY_INSECURE_SKIP_TLS_VERIFY));
        boolean secure =
                !values.isOn(Flag.DISCOVERY_INSECURE_TRANSPORT)
                        || !tls.equals(new Tls(Optional.empty(), Optional.empty(), true));
        String scheme = secure ? "https://" : "http://";
        List<URI> endpoints =
                values.list(Flag.DISCOVERY_ENDPOINTS).stream()
                        .map(text -> text.contains("://") ? text : scheme + text)
                        .flatMap(text -> url(Flag.DISCOVERY_ENDPOINTS, text).stream())
                        .toList();
        if (endpoints.isEmpty() || endpoints.stream().anyMatch(u -> new SocketUrl(u).port() < 0)) {
            values.problem(Flag.DISCOVERY_ENDPOINTS, "is not a list of host:port");
        }
        return new DiscoverySettings.V3(
                endpoints, values.text(Flag.DISCOVERY_TOKEN), tls, login(), timeout());
    }

    /// The password may follow the name after a colon, as for etcdctl.
    private Optional<Login> login() {
        return values.given(Flag.DISCOVERY_USER)
                .map(user -> {
                    String[] parts = user.split(":", 2);
                    return isGiven(Flag.DISCOVERY_PASSWORD) || parts.length == 1
                            ? new Login(user, values.exact(Flag.DISCOVERY_PASSWORD))
                            : new Login(parts[0], parts[1]);
                });
    }

    private Duration timeout() {
        return values.durationOrDefault(Flag.DISCOVERY_DIAL_TIMEOUT)
                .plus(values.durationOrDefault(Flag.DISCOVERY_REQUEST_TIMEOUT));
    }

    private Optional<URI> url(Flag flag) {
        return values.given(flag)
                .map(String::strip)
                .flatMap(text -> url(flag, text.contains("://") ? text : "http://" + text));
    }

    private Optional<URI> url(Flag flag, String text) {
        try {
            SocketUrl url = new SocketUrl(new URI(text));
            if (url.scheme().matches("https?") && !url.host().isEmpty()) {
                return Optional.of(url.url());
            }
        } catch (URISyntaxException wrong) {
            // Reported below, with one text for all invalid values.
        }
        values.problem(flag, "is not an http or https URL");
        return Optional.empty();
    }

    private boolean isGiven(Flag flag) {
        return values.given(flag).isPresent();
    }
}

package io.leme.store.config;

import io.leme.store.config.DiscoverySettings.Tls;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Parses the flags for the discovery of the initial members.
record DiscoveryFlags(FlagValues values) {
    /// Each of these selects a kind of discovery.
    static final List<String> KINDS =
            List.of("--discovery-srv", "--discovery", "--discovery-endpoints");

    Optional<DiscoverySettings> settings() {
        if (isGiven("--discovery-token") != isGiven("--discovery-endpoints")) {
            values.problem("both --discovery-token and --discovery-endpoints must be set");
        }
        if (isGiven("--discovery-srv")) {
            String name = values.text("--discovery-srv-name");
            return Optional.of(
                    new DiscoverySettings.Dns(
                            values.text("--discovery-srv"), name.isEmpty() ? "" : "-" + name));
        }
        if (isGiven("--discovery-endpoints")) {
            return Optional.of(v3());
        }
        return url("--discovery")
                .map(url -> new DiscoverySettings.V2(url, url("--discovery-proxy"), timeout()));
    }

    /// The token from which ids are computed. That of a discovery service comes first, as in etcd.
    String token() {
        return values.given("--discovery")
                .or(() -> values.given("--discovery-token"))
                .orElse(values.exact("--initial-cluster-token"));
    }

    /// An endpoint without a scheme has TLS if any flag asks for it.
    private DiscoverySettings v3() {
        if (isGiven("--discovery-cert") != isGiven("--discovery-key")) {
            values.problem("--discovery-cert and --discovery-key need each other");
        }
        Tls tls =
                new Tls(
                        values.path("--discovery-cacert"),
                        KeyFiles.of(
                                values.path("--discovery-cert"), values.path("--discovery-key")),
                        !values.isOn("--discovery-insecure-skip-tls-verify"));
        boolean secure =
                !values.isOn("--discovery-insecure-transport")
                        || !tls.equals(new Tls(Optional.empty(), Optional.empty(), true));
        String scheme = secure ? "https://" : "http://";
        List<URI> endpoints =
                values.list("--discovery-endpoints").stream()
                        .map(text -> text.contains("://") ? text : scheme + text)
                        .flatMap(text -> url("--discovery-endpoints", text).stream())
                        .toList();
        if (endpoints.isEmpty() || endpoints.stream().anyMatch(u -> new SocketUrl(u).port() < 0)) {
            values.problem("--discovery-endpoints", "is not a list of host:port");
        }
        return new DiscoverySettings.V3(
                endpoints,
                values.text("--discovery-token"),
                tls,
                values.login("--discovery-user", "--discovery-password"),
                timeout());
    }

    private Duration timeout() {
        return values.durationOrDefault("--discovery-dial-timeout")
                .plus(values.durationOrDefault("--discovery-request-timeout"));
    }

    private Optional<URI> url(String flag) {
        return values.given(flag)
                .map(String::strip)
                .flatMap(text -> url(flag, text.contains("://") ? text : "http://" + text));
    }

    private Optional<URI> url(String flag, String text) {
        try {
            SocketUrl url = new SocketUrl(new URI(text));
            if (url.scheme().matches("https?") && !url.host().isEmpty()) {
                return Optional.of(url.withoutUser());
            }
        } catch (URISyntaxException wrong) {
            // Reported below, with one text for all invalid values.
        }
        values.problem(flag, "is not an http or https URL");
        return Optional.empty();
    }

    private boolean isGiven(String flag) {
        return values.given(flag).isPresent();
    }
}

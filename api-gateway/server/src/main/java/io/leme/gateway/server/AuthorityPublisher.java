package io.leme.gateway.server;

import io.leme.gateway.config.FrontProxySettings;
import io.leme.gateway.config.ProxyHeaders;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.configfile.ReloadedFile;
import io.leme.gateway.controller.AuthenticationConfigMaps;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.workqueue.PeriodicTask;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Keeps the authorities of a gateway in the config map `extension-apiserver-authentication`, also
/// when their files change or somebody removes them there.
///
/// Threads: one at a time.
final class AuthorityPublisher {
    private final AuthenticationConfigMaps maps;
    private final TrustSettings trust;
    private final Optional<ReloadedFile<List<X509Certificate>>> clients;
    private final Optional<ReloadedFile<List<X509Certificate>>> proxies;

    /// The version of the config map before the authorities were last added to it.
    private Optional<String> checked = Optional.empty();

    private AuthorityPublisher(ResourceCatalog catalog, TrustSettings trust, InstantSource clock) {
        maps = new AuthenticationConfigMaps(catalog, clock);
        this.trust = trust;
        clients = trust.clientAuthority().map(ReloadedFile::certificates);
        proxies =
                trust.frontProxy()
                        .map(FrontProxySettings::authority)
                        .map(ReloadedFile::certificates);
    }

    /// Publishes the authorities now, and after each change until the result is closed.
    static PeriodicTask start(ResourceCatalog catalog, TrustSettings trust, InstantSource clock) {
        var publisher = new AuthorityPublisher(catalog, trust, clock);
        boolean _ = publisher.publish();
        return PeriodicTask.start("authority-publisher", ReloadedFile.INTERVAL, publisher::sync);
    }

    private void sync() {
        boolean newClients = clients.map(ReloadedFile::reload).orElse(false);
        boolean newProxies = proxies.map(ReloadedFile::reload).orElse(false);
        if (newClients || newProxies) {
            checked = Optional.empty();
        }
        Optional<String> version = Optional.of(maps.version());
        if (!version.equals(checked) && publish()) {
            checked = version;
        }
    }

    /// Without configured headers, aggregated API servers are told those that the gateway sends.
    private boolean publish() {
        ProxyHeaders headers = trust.proxyHeaders();
        return maps.publish(
                new AuthenticationConfigMaps.Authorities(
                        clients.map(ReloadedFile::get).orElse(List.of()),
                        proxies.map(ReloadedFile::get).orElse(List.of()),
                        trust.frontProxy().map(FrontProxySettings::names).orElse(List.of()),
                        headers.equals(ProxyHeaders.NONE) ? ProxyHeaders.STANDARD : headers));
    }
}

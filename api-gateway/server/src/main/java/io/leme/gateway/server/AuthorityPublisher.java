package io.leme.gateway.server;

import io.leme.common.file.ReloadedFile;
import io.leme.gateway.config.FrontProxySettings;
import io.leme.gateway.config.ProxyHeaders;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.controller.AuthenticationConfigMaps;
import io.leme.gateway.controller.AuthorityBundle;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.pki.PemFiles;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/// Keeps the authorities of a gateway in the config map `extension-apiserver-authentication`, also
/// when their files change or somebody removes them there.
///
/// A gateway that still trusts a withdrawn authority adds it again. So an authority is removed when
/// it leaves the files, and then at most once a minute, in case that gateway is lost.
///
/// Threads: one at a time, and any for [#root].
final class AuthorityPublisher {
    static final Duration REMOVAL_INTERVAL = Duration.ofMinutes(1);

    private final AuthenticationConfigMaps maps;
    private final TrustSettings trust;
    private final LongSupplier nanoTime;
    private final Optional<ReloadedFile<List<X509Certificate>>> roots;
    private final Optional<ReloadedFile<List<X509Certificate>>> clients;
    private final Optional<ReloadedFile<List<X509Certificate>>> proxies;
    private final Optional<AuthorityHistory> history;
    private volatile AuthorityBundle root;

    /// The version of the config map before the authorities were last added to it.
    private Optional<String> checked = Optional.empty();

    /// Likewise, before the withdrawn ones were last removed.
    private Optional<String> cleaned = Optional.empty();

    private long cleanedNanos;

    /// Publishes the authorities for the first time.
    AuthorityPublisher(
            ResourceCatalog catalog,
            TrustSettings trust,
            InstantSource clock,
            LongSupplier nanoTime) {
        maps = new AuthenticationConfigMaps(catalog, clock);
        this.trust = trust;
        this.nanoTime = nanoTime;
        roots = trust.rootAuthority().map(PemFiles::reloadedCertificates);
        clients = trust.clientAuthority().map(PemFiles::reloadedCertificates);
        proxies =
                trust.frontProxy()
                        .map(FrontProxySettings::authority)
                        .map(PemFiles::reloadedCertificates);
        history = trust.rootAuthority().map(AuthorityHistory::new);
        root = readRoot();
        boolean _ = publish(root.withdrawn());
    }

    /// The authorities of the gateway's own certificate.
    AuthorityBundle root() {
        return root;
    }

    /// One round.
    ///
    /// @param onChange runs if [#root] has to be published again
    void sync(Runnable onChange) {
        boolean changed = false;
        for (var file : List.of(roots, clients, proxies)) {
            changed |= file.map(ReloadedFile::reload).orElse(false);
        }
        if (changed) {
            root = readRoot();
            checked = Optional.empty();
            cleaned = Optional.empty();
            onChange.run();
        }
        Optional<String> version = Optional.of(maps.version());
        long now = nanoTime.getAsLong();
        boolean removes = cleaned.isEmpty() || now - cleanedNanos >= REMOVAL_INTERVAL.toNanos();
        if (!version.equals(removes ? cleaned : checked)
                && publish(removes ? root.withdrawn() : Set.of())) {
            checked = version;
            if (removes) {
                cleaned = version;
                cleanedNanos = now;
                if (!changed && !root.withdrawn().isEmpty()) {
                    onChange.run();
                }
            }
        }
    }

    private AuthorityBundle readRoot() {
        List<X509Certificate> own = certificates(roots);
        List<X509Certificate> all = new ArrayList<>(own);
        if (isGenerated(trust.clientAuthority())) {
            all.addAll(certificates(clients));
        }
        if (isGenerated(trust.frontProxy().map(FrontProxySettings::authority))) {
            all.addAll(certificates(proxies));
        }
        return new AuthorityBundle(
                own, history.map(each -> each.update(all, own.size() > 1)).orElse(Set.of()));
    }

    /// A configured authority is never withdrawn, as in kube-apiserver, because other servers may
    /// still use it.
    private boolean isGenerated(Optional<Path> file) {
        return trust.rootAuthority()
                .map(Path::getParent)
                .flatMap(folder -> file.filter(each -> each.startsWith(folder)))
                .isPresent();
    }

    private static List<X509Certificate> certificates(
            Optional<ReloadedFile<List<X509Certificate>>> file) {
        return file.map(ReloadedFile::get).orElse(List.of());
    }

    /// Without configured headers, aggregated API servers are told those that the gateway sends.
    private boolean publish(Set<X509Certificate> withdrawn) {
        ProxyHeaders headers = trust.proxyHeaders();
        return maps.publish(
                new AuthenticationConfigMaps.Authorities(
                        certificates(clients),
                        certificates(proxies),
                        trust.frontProxy().map(FrontProxySettings::names).orElse(List.of()),
                        headers.equals(ProxyHeaders.NONE) ? ProxyHeaders.STANDARD : headers,
                        withdrawn));
    }
}

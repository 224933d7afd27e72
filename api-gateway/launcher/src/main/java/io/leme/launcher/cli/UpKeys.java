package io.leme.launcher.cli;

import io.leme.common.tls.Identity;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.encryption.GeneratedKeyFile;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.MachineContext;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// All generated keys of `leme up`, and the files that are made from them.
///
/// Threads: any.
final class UpKeys implements MachineContext.Keys {
    /// The time in which the gateway notices a new CA of clients.
    private static final Duration RELOAD = Duration.ofSeconds(2);

    private final UpSettings settings;
    private final UpDataDirectory data;
    private final PkiDirectory folder;
    private final UpCertificates certificates;
    private final FrontProxyKeys proxy;
    private Optional<Kubeconfig> kubeconfig = Optional.empty();

    /// @param hasToken as for [UpCertificates#prepare]
    UpKeys(UpSettings settings, boolean hasToken) {
        this.settings = settings;
        data = settings.data();
        folder = PkiDirectory.open(data.keys(), Clock.systemUTC(), new SecureRandom());
        String[] advertised =
                Stream.of(
                                settings.api().advertisedAddress().stream(),
                                settings.machine().alternativeNames().stream(),
                                externalName(settings).stream())
                        .flatMap(names -> names)
                        .toArray(String[]::new);
        certificates =
                UpCertificates.prepare(
                        folder,
                        settings.host(),
                        settings.api().services().networks(),
                        hasToken,
                        advertised);
        proxy = FrontProxyKeys.in(data.keys());
    }

    PkiDirectory folder() {
        return folder;
    }

    UpCertificates certificates() {
        return certificates;
    }

    private static Optional<String> externalName(UpSettings settings) {
        return new AdvertisedAddress(
                        new InetSocketAddress(0),
                        Optional.empty(),
                        settings.gateway().serving().externalHost())
                .externalName();
    }

    /// The settings of the gateway, with these keys.
    ServerSettings gateway(UpStore store) throws IOException {
        UpSettings.Gateway given = settings.gateway();
        boolean signs = settings.cluster().isPresent() || settings.workers().isPresent();
        IdentityFiles accounts = certificates.serviceAccounts();
        List<Path> verifying =
                Stream.concat(Stream.of(accounts.certificate()), given.verifyingKeys().stream())
                        .toList();
        if (given.makesKey()) {
            GeneratedKeyFile.createIfAbsent(data.encryption());
        }
        return new ServerSettings(
                new InetSocketAddress(given.host(), settings.gatewayPort()),
                store.access(),
                certificates.server(),
                new TrustSettings(
                        Optional.of(clientAuthorities(signs)),
                        settings.tokens(),
                        new TokenKeyFiles(accounts.key(), verifying),
                        Optional.of(certificates.authority()),
                        Optional.of(given.frontProxy().orElseGet(proxy::settings))),
                settings.controllers(),
                given.api(),
                given.kubelets().orIdentity(() -> UpCertificates.kubeletClient(folder)),
                given.storage().with(settings.encryption()),
                given.serving(),
                given.audit());
    }

    /// The name by which a kubeconfig asks for the generated certificate; empty if there is no
    /// other.
    Optional<String> serverName() {
        return settings.gateway().certificate().map(_ -> "kubernetes");
    }

    /// As [SignerKeys#clientAuthorities].
    synchronized Path clientAuthorities(boolean signs) throws IOException {
        return SignerKeys.clientAuthorities(
                data.keys(),
                Stream.concat(
                                Stream.of(certificates.authority()),
                                settings.gateway().clientAuthority().stream())
                        .toList(),
                signs);
    }

    /// Writes the administrator's kubeconfig, now and after each renewal.
    synchronized void publish(Kubeconfig admin) throws IOException {
        kubeconfig = Optional.of(admin);
        admin.writeTo(data.kubeconfig());
    }

    synchronized void renew() throws IOException {
        var _ = clientAuthorities(false);
        folder.renew();
        proxy.renew();
        if (kubeconfig.isPresent()) {
            kubeconfig.get().writeTo(data.kubeconfig());
        }
    }

    @Override
    public synchronized ClusterKeys shared() throws IOException {
        var _ = clientAuthorities(true);
        return ClusterKeys.read(data.keys());
    }

    @Override
    public synchronized void replace(PeriodicTask.Task task) throws IOException {
        task.run();
        renew();
    }

    @Override
    public synchronized MachineContext.UserKubeconfig kubeconfig(
            String server, CertificateProfile user, Duration validity) throws IOException {
        if (!SignerKeys.existIn(data.keys())) {
            var _ = clientAuthorities(true);
            try {
                Thread.sleep(RELOAD);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        Identity issued = SignerKeys.in(data.keys()).keys().issue(user, validity);
        return new MachineContext.UserKubeconfig(
                Kubeconfig.ofUser(
                        server, serverName(), certificates.authority(), user.commonName(), issued),
                issued.certificate());
    }
}

package io.leme.launcher.cli;

import io.leme.common.tls.Identity;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.MachineContext;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// All generated keys of `leme up`, and the files that are made from them.
///
/// Threads: any.
final class UpKeys implements MachineContext.Keys {
    /// The time in which the gateway notices a new CA of clients.
    private static final Duration RELOAD = Duration.ofSeconds(2);

    private final UpDataDirectory data;
    private final PkiDirectory folder;
    private final UpCertificates certificates;
    private final FrontProxyKeys proxy;
    private Optional<Kubeconfig> kubeconfig = Optional.empty();

    /// @param hasToken as for [UpCertificates#prepare]
    UpKeys(UpSettings settings, boolean hasToken) {
        data = settings.data();
        folder = PkiDirectory.open(data.keys(), Clock.systemUTC(), new SecureRandom());
        String[] advertised =
                Stream.concat(
                                settings.api().advertisedAddress().stream(),
                                settings.machine().alternativeNames().stream())
                        .toArray(String[]::new);
        certificates = UpCertificates.prepare(folder, settings.host(), hasToken, advertised);
        proxy = FrontProxyKeys.in(data.keys());
    }

    PkiDirectory folder() {
        return folder;
    }

    UpCertificates certificates() {
        return certificates;
    }

    FrontProxyKeys proxy() {
        return proxy;
    }

    /// As [SignerKeys#clientAuthorities].
    synchronized Path clientAuthorities(boolean signs) throws IOException {
        return SignerKeys.clientAuthorities(data.keys(), certificates.authority(), signs);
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
    public synchronized String kubeconfig(String server, CertificateProfile user, Duration validity)
            throws IOException {
        if (!SignerKeys.existIn(data.keys())) {
            var _ = clientAuthorities(true);
            try {
                Thread.sleep(RELOAD);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        Identity issued = SignerKeys.in(data.keys()).keys().issue(user, validity);
        return Kubeconfig.ofUser(server, certificates.authority(), user.commonName(), issued);
    }
}

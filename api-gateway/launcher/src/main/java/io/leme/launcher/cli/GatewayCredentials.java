package io.leme.launcher.cli;

import io.leme.common.lifecycle.Closer;
import io.leme.common.x509.ParsedCertificate;
import io.leme.gateway.config.SniCertificate;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.launcher.flag.GatewaySettings;
import io.leme.launcher.machine.DirectoryLock;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The keys and certificates of `leme gateway`: those that were configured, and generated ones for
/// the rest. If nothing is missing, the data directory is not used.
///
/// @param generated empty if nothing is missing
/// @param proxy the generated keys of the front proxy
record GatewayCredentials(
        GatewaySettings settings, Optional<PkiDirectory> generated, Optional<PkiDirectory> proxy) {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayCredentials.class);

    /// @param closer receives the lock of the data directory
    static GatewayCredentials prepare(GatewaySettings settings, Closer closer) throws IOException {
        boolean complete =
                settings.identity().isPresent()
                        && settings.tokenKeys().isPresent()
                        && !needsClientAuthority(settings);
        if (complete) {
            return new GatewayCredentials(settings, Optional.empty(), Optional.empty());
        }
        Path root = settings.dataDirectory();
        closer.add(DirectoryLock.acquire(root.resolve("lock")));
        PkiDirectory keys = UpCertificates.open(root.resolve("pki"));
        Optional<PkiDirectory> proxy =
                settings.frontProxy().isPresent()
                        ? Optional.empty()
                        : Optional.of(UpCertificates.open(root.resolve("pki/front-proxy")));
        return new GatewayCredentials(settings, Optional.of(keys), proxy);
    }

    /// Without any configured way to know callers, they need certificates.
    private static boolean needsClientAuthority(GatewaySettings settings) {
        boolean others = settings.identity().isPresent() && settings.tokens().isPresent();
        return settings.clientAuthority().isEmpty() && !others;
    }

    /// Certificate and key of the server.
    IdentityFiles identity() {
        settings.identity().ifPresent(this::warnOfMissingNames);
        return settings.identity().orElseGet(this::generateIdentity);
    }

    private IdentityFiles generateIdentity() {
        IdentityFiles identity =
                keys().identity("server", CertificateProfile.server("leme", serverNames()));
        settings.certificateDirectory().ifPresent(directory -> directory.link(identity));
        return identity;
    }

    /// The names of this machine, and those by which pods reach the service `kubernetes`.
    private List<String> serverNames() {
        List<String> names = new ArrayList<>(UpCertificates.hosts(settings.host()));
        names.addAll(UpCertificates.serviceNames(settings.api().services().networks()));
        settings.api().advertisedAddress().ifPresent(names::add);
        names.addAll(advertised().names());
        names.addAll(settings.alternativeNames());
        return names.stream().distinct().toList();
    }

    private AdvertisedAddress advertised() {
        return new AdvertisedAddress(
                new InetSocketAddress(settings.host(), settings.port()),
                settings.api().advertisedAddress(),
                settings.serving().externalHost());
    }

    private void warnOfMissingNames(IdentityFiles configured) {
        List<String> missing = missingNames(configured);
        if (!missing.isEmpty()) {
            LOG.warn(
                    "{} is not valid for {}, so clients can't verify the gateway there",
                    configured.certificate(),
                    String.join(", ", missing));
        }
    }

    /// The names that the gateway publishes, and that none of its certificates has. Pods call the
    /// address of the service `kubernetes` only if the gateway can be its endpoint.
    List<String> missingNames(IdentityFiles configured) {
        IpNetwork services = settings.api().services().network();
        List<String> names = new ArrayList<>(settings.alternativeNames());
        advertised().externalName().ifPresent(names::add);
        advertised()
                .host(services.address().family())
                .ifPresent(host ->
                        names.addAll(List.of(host, UpCertificates.serviceAddress(services))));
        names.removeIf(validFor(configured));
        for (SniCertificate each : settings.serving().connections().sniCertificates()) {
            names.removeIf(validFor(each.files()));
        }
        return names.stream().distinct().toList();
    }

    /// A certificate that Go can't parse is valid for no name.
    private static Predicate<String> validFor(IdentityFiles files) {
        try {
            return ParsedCertificate.of(PemFiles.certificates(files.certificate()).getFirst())
                    ::isFor;
        } catch (CertificateException _) {
            return _ -> false;
        }
    }

    /// The credentials of callers.
    TrustSettings trust() {
        Optional<Path> authority = generated.map(PkiDirectory::authorityCertificate);
        return new TrustSettings(
                needsClientAuthority(settings) ? authority : settings.clientAuthority(),
                settings.tokens(),
                settings.tokenKeys().orElseGet(this::generateTokenKeys),
                settings.identity().isPresent() ? Optional.empty() : authority,
                settings.frontProxy().or(() -> proxy.map(UpCertificates::frontProxy)));
    }

    private TokenKeyFiles generateTokenKeys() {
        IdentityFiles files = UpCertificates.serviceAccounts(keys());
        return new TokenKeyFiles(files.key(), List.of(files.certificate()));
    }

    /// The file with the credentials of the operator; empty if the operator has configured others.
    Optional<Path> kubeconfig() {
        boolean usesGenerated =
                settings.identity().isEmpty() && settings.clientAuthority().isEmpty();
        return usesGenerated
                ? Optional.of(settings.dataDirectory().resolve("kubeconfig"))
                : Optional.empty();
    }

    /// Renews what was generated and expires soon.
    ///
    /// @param address of the gateway, for the kubeconfig
    synchronized void renew(String address) throws IOException {
        generated.ifPresent(PkiDirectory::renew);
        proxy.ifPresent(PkiDirectory::renew);
        Optional<Path> kubeconfig = kubeconfig();
        if (kubeconfig.isPresent()) {
            var admin =
                    CertificateProfile.person(UpCertificates.ADMIN_NAME, UpCertificates.MASTERS);
            new Kubeconfig(address, Optional.empty(), keys().authorityCertificate())
                    .writeTo(kubeconfig.get(), keys().identity("admin", admin), Optional.empty());
        }
    }

    private PkiDirectory keys() {
        return generated.orElseThrow();
    }
}

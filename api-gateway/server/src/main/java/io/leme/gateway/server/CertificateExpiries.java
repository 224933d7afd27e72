package io.leme.gateway.server;

import io.leme.common.file.ReloadedFile;
import io.leme.common.tls.Identity;
import io.leme.gateway.config.FrontProxySettings;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.TrustSettings;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// When the first certificate in each of the gateway's files expires. The files are checked at each
/// call. One that is unusable keeps its last time, as the gateway keeps its last certificates.
///
/// Threads: any.
final class CertificateExpiries {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateExpiries.class);

    private final ServerSettings settings;
    private final Map<Path, ReloadedFile<List<X509Certificate>>> authorities = new HashMap<>();
    private final Map<IdentityFiles, ReloadedFile<Identity>> identities = new HashMap<>();

    CertificateExpiries(ServerSettings settings) {
        this.settings = settings;
    }

    synchronized Map<Path, Instant> read() {
        TrustSettings trust = settings.trust();
        Stream.of(
                        trust.rootAuthority(),
                        trust.clientAuthority(),
                        trust.frontProxy().map(FrontProxySettings::authority),
                        settings.store().authority(),
                        settings.kubelets().authority())
                .flatMap(Optional::stream)
                .filter(Files::isRegularFile)
                .forEach(file ->
                        attempt(() ->
                                authorities.computeIfAbsent(file, PemFiles::reloadedCertificates)));
        List<IdentityFiles> pairs = new ArrayList<>(List.of(settings.identity()));
        settings.serving().connections().sniCertificates().forEach(each -> pairs.add(each.files()));
        trust.frontProxy().flatMap(FrontProxySettings::clientIdentity).ifPresent(pairs::add);
        settings.store().identity().ifPresent(pairs::add);
        attempt(() -> settings.kubelets().identity().map(Supplier::get).ifPresent(pairs::add));
        // A pipe can be read only once.
        pairs.removeIf(pair ->
                !Files.isRegularFile(pair.certificate()) || !Files.isRegularFile(pair.key()));
        pairs.forEach(
                pair -> attempt(() -> identities.computeIfAbsent(pair, IdentityFiles::reloaded)));
        Map<Path, Instant> expiries = new HashMap<>();
        authorities.forEach((file, each) -> expiries.put(file, firstExpiry(each.latest())));
        identities.forEach((pair, each) ->
                expiries.put(pair.certificate(), firstExpiry(each.latest().chain())));
        return expiries;
    }

    private static Instant firstExpiry(List<X509Certificate> certificates) {
        return certificates.stream()
                .map(each -> each.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static void attempt(Runnable reading) {
        try {
            reading.run();
        } catch (PkiException | UncheckedIOException unusable) {
            LOG.debug("The expiry of a certificate can't be read", unusable);
        }
    }
}

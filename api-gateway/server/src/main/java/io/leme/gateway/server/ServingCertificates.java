package io.leme.gateway.server;

import io.leme.common.file.ReloadedFile;
import io.leme.common.tls.Identity;
import io.leme.gateway.config.FrontProxySettings;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.SniCertificate;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.http.engine.TlsSettings;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.pki.CertificateSubject;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import io.leme.machinery.workqueue.PeriodicTask;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The certificates that the port presents, and the authorities that it names to clients. Each
/// follows its files.
///
/// Threads: one at a time.
final class ServingCertificates {
    private static final Logger LOG = LoggerFactory.getLogger(ServingCertificates.class);

    /// The type of a host name among the alternative names of a subject.
    private static final Integer DNS_NAME = 2;

    private final ReloadedFile<Identity> standard;
    private final List<Named> named;
    private final List<ReloadedFile<List<X509Certificate>>> authorities;

    private record Named(ReloadedFile<Identity> identity, List<String> names) {}

    /// @param named in the order of precedence
    /// @throws PkiException if a file can't be used
    ServingCertificates(
            IdentityFiles standard, List<SniCertificate> named, List<Path> authorities) {
        this.standard = standard.reloaded();
        this.named =
                named.stream()
                        .map(each -> new Named(each.files().reloaded(), each.names()))
                        .toList();
        this.authorities = authorities.stream().map(PemFiles::reloadedCertificates).toList();
    }

    static ServingCertificates of(ServerSettings settings) {
        TrustSettings trust = settings.trust();
        return new ServingCertificates(
                settings.identity(),
                settings.serving().connections().sniCertificates(),
                Stream.concat(
                                trust.clientAuthority().stream(),
                                trust.believedProxy().map(FrontProxySettings::authority).stream())
                        .toList());
    }

    /// Reports each change from now on, until the result is closed.
    PeriodicTask follow(Consumer<TlsSettings> changed) {
        return PeriodicTask.start(
                "certificates",
                ReloadedFile.INTERVAL,
                () -> {
                    if (reload()) {
                        changed.accept(current());
                        LOG.info("Reloaded the certificates of the port");
                    }
                });
    }

    /// @return whether a certificate has changed
    boolean reload() {
        List<ReloadedFile<?>> all = new ArrayList<>(authorities);
        all.add(standard);
        named.forEach(each -> all.add(each.identity()));
        boolean changed = false;
        for (ReloadedFile<?> each : all) {
            changed |= each.reload();
        }
        return changed;
    }

    TlsSettings current() {
        Identity own = standard.get();
        return new TlsSettings(
                own.chain(),
                own.key(),
                authorities.stream().flatMap(each -> each.get().stream()).distinct().toList(),
                byName());
    }

    /// Names that are configured come before those that certificates have.
    private Map<String, Identity> byName() {
        Map<String, Identity> configured = new HashMap<>();
        Map<String, Identity> all = new HashMap<>();
        for (Named each : named) {
            Identity identity = each.identity().get();
            boolean explicit = !each.names().isEmpty();
            for (String name : explicit ? each.names() : hostNames(identity.certificate())) {
                (explicit ? configured : all).putIfAbsent(name.toLowerCase(Locale.ROOT), identity);
            }
        }
        all.putAll(configured);
        named.forEach(each -> addUnclaimed(each.identity().get(), all));
        return all;
    }

    /// As in Go, a certificate is also presented for those of its own names that no other has.
    private void addUnclaimed(Identity identity, Map<String, Identity> byName) {
        Set<String> claimed = new HashSet<>(byName.keySet());
        claimed.addAll(hostNames(standard.get().certificate()));
        for (String name : hostNames(identity.certificate())) {
            if (!claimed.contains(name) && !claimed.contains(name.replaceFirst("^[^.]*", "*"))) {
                byName.put(name, identity);
            }
        }
    }

    /// Without addresses, as in kube-apiserver: most certificates have that of the loopback.
    private static List<String> hostNames(X509Certificate certificate) {
        List<String> names = new ArrayList<>();
        try {
            String common = CertificateSubject.of(certificate).commonName();
            boolean isHost = NameRules.dnsSubdomain(common.replaceFirst("^\\*\\.", "")).isEmpty();
            if (common.equals("*") || (isHost && !common.matches("[0-9.]+"))) {
                names.add(common);
            }
            for (List<?> name :
                    Objects.requireNonNullElse(
                            certificate.getSubjectAlternativeNames(), List.<List<?>>of())) {
                if (DNS_NAME.equals(name.getFirst())) {
                    names.add(String.valueOf(name.get(1)).toLowerCase(Locale.ROOT));
                }
            }
        } catch (CertificateException e) {
            throw new PkiException(
                    "the names in the certificate of "
                            + certificate.getSubjectX500Principal()
                            + " can't be read",
                    e);
        }
        return names;
    }
}

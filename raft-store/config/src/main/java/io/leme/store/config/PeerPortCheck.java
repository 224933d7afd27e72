package io.leme.store.config;

import io.leme.common.pem.PemFile;
import io.leme.store.config.MemberSettings.Security;
import io.leme.store.config.MemberSettings.Urls;
import io.leme.store.tls.ClientCertificateRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks that the clients of a store with a sole writer cannot pass for members, which may append
/// anything to the log.
record PeerPortCheck(Security security, Urls urls) {
    /// Why they can, and the remedy.
    Optional<String> bypass() {
        Optional<Path> clients = security.client().flatMap(PortTlsSettings::trustedAuthority);
        if (security.writerIdentity().isEmpty() || clients.isEmpty()) {
            return Optional.empty();
        }
        Optional<PortTlsSettings> peer =
                security.peer().filter(PortTlsSettings::requiresClientCertificates);
        if (peer.isEmpty() || opensPlaintext()) {
            return Optional.of(
                    "which accepts anyone: use https peer URLs and --peer-trusted-ca-file");
        }
        boolean sameIssuer =
                peer.get()
                        .trustedAuthority()
                        .map(file -> overlap(file, clients.get()))
                        .orElse(true);
        return sameIssuer && allowsClientNames(peer.get().clientRules())
                ? Optional.of(
                        "which accepts certificates of clients: set --peer-cert-allowed-cn"
                                + " to a name that only members have")
                : Optional.empty();
    }

    /// An `http` URL beside an `https` one is opened only while the member advertises one.
    private boolean opensPlaintext() {
        long secure =
                urls.listenPeers().stream().map(SocketUrl::new).filter(SocketUrl::isSecure).count();
        boolean advertised =
                !urls.peer().stream().map(SocketUrl::new).allMatch(SocketUrl::isSecure);
        return secure == 0 || (advertised && secure < urls.listenPeers().size());
    }

    private boolean allowsClientNames(ClientCertificateRules rules) {
        return (rules.commonNames().isEmpty() && rules.hostnames().isEmpty())
                || Stream.of(security.writerIdentity(), security.operatorIdentity())
                        .flatMap(Optional::stream)
                        .anyMatch(rules.commonNames()::contains);
    }

    private static boolean overlap(Path first, Path second) {
        try {
            return first.equals(second)
                    || !Collections.disjoint(
                            new PemFile(first).certificates(), new PemFile(second).certificates());
        } catch (IOException unusable) {
            // Reported when the port is opened.
            return false;
        }
    }
}

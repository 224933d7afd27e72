package io.leme.store.follow;

import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.leme.common.pem.PemFile;
import io.leme.common.x509.ChainVerifier;
import io.leme.store.base.Ticker;
import io.leme.store.config.FollowSettings;
import io.leme.store.config.MemberSettings;
import io.leme.store.config.PortTlsSettings;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.RefusingListener;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Admits only callers whose certificate the source would take, because the standby has obtained
/// its copy with one. The source is known to trust the CA of that certificate. If `--follow-cacert`
/// has that CA, it is taken for the source's list, and its other CAs count too. Thread-safe.
final class CertificateGuard {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateGuard.class);
    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(1);
    private static final String VERDICT = CertificateGuard.class.getName();
    private static final Status REFUSAL =
            Status.PERMISSION_DENIED.withDescription(
                    StoreError.PERMISSION_DENIED_ERROR.text()
                            + ": this standby has a certificate for its source, so the"
                            + " call needs one"
                            + " of the same CA. Give the standby https client URLs and that"
                            + " CA as --trusted-ca-file; if the source is lost, start it"
                            + " without --follow-cert and --follow-key");

    private static final Status OPEN_VIEW =
            Status.PERMISSION_DENIED.withDescription(
                    StoreError.PERMISSION_DENIED_ERROR.text()
                            + ": --follow-view copies no users, so a source with credentials needs"
                            + " only https client URLs here, and --trusted-ca-file");

    private final MemberSettings member;
    private final boolean isOpenView;
    private final FollowSettings settings;
    private final Ticker ticker;
    private Trust trust = Trust.NOBODY;
    private long loadedNanos;

    /// @param coversPort whether the client port admits only certificates of these CAs
    private record Trust(List<X509Certificate> authorities, boolean coversPort) {
        static final Trust NOBODY = new Trust(List.of(), false);
    }

    /// Kept with a TLS session, so that its chain is verified once.
    private record Verdict(Trust trust, boolean admitted) {}

    CertificateGuard(MemberSettings member, FollowSettings settings, Ticker ticker) {
        this.member = member;
        this.settings = settings;
        this.ticker = ticker;
        this.isOpenView =
                settings.mode() == FollowSettings.Mode.VIEW
                        && (settings.certificate().isPresent() || settings.login().isPresent())
                        && !FollowSettings.requiresCertificates(member.urls(), member.security());
        this.loadedNanos = ticker.nanos() - RELOAD_INTERVAL.toNanos();
    }

    /// Why the caller may not use the copy. The port of a view has CAs of its own, whose holders
    /// have given it the credentials for the source.
    Optional<Status> refusal(ServerCall<?, ?> call) {
        if (settings.mode() == FollowSettings.Mode.VIEW) {
            return isOpenView ? Optional.of(OPEN_VIEW) : Optional.empty();
        }
        return settings.certificate().isEmpty() || admits(call)
                ? Optional.empty()
                : Optional.of(REFUSAL);
    }

    /// Ends the call at a request that needs a certificate, unless its caller has shown one.
    <Q> ServerCall.Listener<Q> guard(
            ServerCall<Q, ?> call,
            ServerCall.Listener<Q> service,
            Predicate<Object> needsCertificate) {
        if (settings.certificate().isEmpty() || settings.mode() == FollowSettings.Mode.VIEW) {
            return service;
        }
        return new RefusingListener<>(
                call,
                service,
                request -> request == null || !needsCertificate.test(request) || admits(call),
                REFUSAL);
    }

    /// Calls of the JSON gateway, locks and elections come without the session of their client.
    private boolean admits(ServerCall<?, ?> call) {
        Trust now = trust();
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null) {
            return now.coversPort;
        }
        if (session.getValue(VERDICT) instanceof Verdict known && known.trust.equals(now)) {
            return known.admitted;
        }
        try {
            boolean admitted =
                    isIssued(
                            Stream.of(session.getPeerCertificates())
                                    .map(X509Certificate.class::cast)
                                    .toList(),
                            now.authorities);
            session.putValue(VERDICT, new Verdict(now, admitted));
            return admitted;
        } catch (SSLPeerUnverifiedException noCertificate) {
            return false;
        }
    }

    /// Keeps the last usable content of the files, as the port does.
    private synchronized Trust trust() {
        if (ticker.nanos() - loadedNanos >= RELOAD_INTERVAL.toNanos()) {
            loadedNanos = ticker.nanos();
            try {
                trust = load();
            } catch (IOException unusable) {
                LOG.debug("the CAs were not reloaded", unusable);
            }
        }
        return trust;
    }

    private Trust load() throws IOException {
        List<X509Certificate> own = read(settings.certificate().map(KeyFiles::certificate));
        List<X509Certificate> ofSource = read(settings.authority());
        List<X509Certificate> ofPort =
                read(member.security().client().flatMap(PortTlsSettings::trustedAuthority));
        List<X509Certificate> trusted = new ArrayList<>(own);
        ofPort.stream().filter(each -> isIssued(own, List.of(each))).forEach(trusted::add);
        if (isIssued(own, ofSource)) {
            trusted.addAll(ofSource);
        }
        boolean onlyTls = FollowSettings.requiresCertificates(member.urls(), member.security());
        return new Trust(trusted, onlyTls && !ofPort.isEmpty() && trusted.containsAll(ofPort));
    }

    private static List<X509Certificate> read(Optional<Path> file) throws IOException {
        return file.isPresent() ? PemFile.complete(file.get()).certificates() : List.of();
    }

    /// Asks only who has issued it, at a time when all were valid, because a handshake checks the
    /// dates.
    private static boolean isIssued(
            List<X509Certificate> chain, List<X509Certificate> authorities) {
        for (X509Certificate authority : authorities) {
            Instant valid =
                    Stream.concat(chain.stream(), Stream.of(authority))
                            .map(each -> each.getNotBefore().toInstant())
                            .max(Comparator.naturalOrder())
                            .orElseThrow();
            try {
                new ChainVerifier(List.of(authority)).verifyClient(chain, valid);
                return true;
            } catch (CertificateException other) {
                LOG.trace("not of this CA", other);
            }
        }
        return false;
    }
}

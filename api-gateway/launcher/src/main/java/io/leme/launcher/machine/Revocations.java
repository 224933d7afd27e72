package io.leme.launcher.machine;

import io.leme.client.kv.Operation;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.launcher.machine.ClusterStore.Versioned;
import io.leme.machinery.pki.CertificateSubject;
import io.leme.machinery.pki.IssuerCheck;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import io.leme.machinery.pki.RequestSigner;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This gateway's copy of the [RevocationList]. Like roles, it is trusted for `--max-rule-age`
/// after the store has confirmed it. Certificates of other CAs than the signer do not depend on it.
///
/// Threads: any.
final class Revocations implements RevocationCheck.Source, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Revocations.class);
    private static final String KEY = "leme/cluster/revocations";
    private static final Duration MAX_ROUND = Duration.ofSeconds(1);

    /// Short, so that a read that is lost with a leader can be repeated in time.
    private static final int READ_SECONDS = 3;

    private final MachineContext context;
    private final LongSupplier nanoTime;
    private final long maxAgeNanos;
    private final PeriodicTask rounds;

    /// Keeps replaced CAs, which the gateway trusts a little longer than their file does.
    private final Set<X509Certificate> signers = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Copy copy;

    /// @param readNanos when the read began
    private record Copy(RevocationList list, long readNanos) {}

    private record Check(Revocations source, String serial, String user, long signedMillis)
            implements RevocationCheck {
        @Override
        public Status status() {
            Copy current = source.copy;
            if (current == null) {
                return Status.UNKNOWN;
            }
            if (current.list().revokes(serial, user, signedMillis)) {
                return Status.REVOKED;
            }
            long age = source.nanoTime.getAsLong() - current.readNanos();
            return age < source.maxAgeNanos ? Status.GOOD : Status.UNKNOWN;
        }
    }

    Revocations(MachineContext context, LongSupplier nanoTime) {
        this.context = context;
        this.nanoTime = nanoTime;
        Duration maxAge = context.settings().api().maxRuleAge();
        // The last tenth is the time in which open connections are closed.
        this.maxAgeNanos = maxAge.isZero() ? Long.MAX_VALUE : maxAge.toNanos() / 10 * 9;
        try {
            ClusterStore.attempt("revocations", this::round);
        } catch (IOException e) {
            LOG.warn("The certificates of users are refused: {}", e.getMessage());
        }
        var pause = Duration.ofNanos(Math.min(MAX_ROUND.toNanos(), maxAgeNanos / 4));
        this.rounds = ClusterStore.poll("revocations", pause, this::round);
    }

    static String serial(BigInteger number) {
        return "%032X".formatted(number);
    }

    static boolean wouldEnd(RevocationList list, RevocationCheck credentials) {
        return credentials instanceof Check(_, String serial, String user, long signedMillis)
                && list.revokes(serial, user, signedMillis);
    }

    /// The signer CAs that are trusted now; none before the first certificate.
    List<X509Certificate> signers() {
        Path file = context.data().keys().resolve("signer/ca.crt");
        List<X509Certificate> current =
                Files.exists(file) ? PemFiles.certificates(file) : List.of();
        signers.addAll(current);
        return current;
    }

    @Override
    public RevocationCheck of(X509Certificate certificate) throws CertificateException {
        if (!isOfSigner(certificate)) {
            return RevocationCheck.NONE;
        }
        return new Check(
                this,
                serial(certificate.getSerialNumber()),
                CertificateSubject.of(certificate).commonName(),
                RequestSigner.signingTime(certificate)
                        .map(Instant::toEpochMilli)
                        .orElse(RevocationList.NOT_REQUESTED));
    }

    private boolean isOfSigner(X509Certificate certificate) {
        rememberSigners();
        return signers.stream().anyMatch(each -> IssuerCheck.isIssuedBy(certificate, each));
    }

    private void rememberSigners() {
        try {
            var _ = signers();
        } catch (PkiException e) {
            LOG.debug("The known signer CAs stay in use", e);
        }
    }

    /// Reads the list from the store, and enforces it from now on.
    RevocationList refresh() throws IOException {
        return read().value();
    }

    /// Changes the list, in one transaction with other operations.
    RevocationList update(ClusterStore.Change<RevocationList> change, Operation... others)
            throws IOException {
        return context.store().update(KEY, this::read, change, others);
    }

    /// Synchronized, so that no older answer replaces a newer one.
    private synchronized Versioned<RevocationList> read() throws IOException {
        long start = nanoTime.getAsLong();
        var read =
                context.store()
                        .read(
                                KEY,
                                RevocationList.class,
                                RevocationList.EMPTY,
                                /* serializable= */ false,
                                READ_SECONDS);
        copy = new Copy(read.value(), start);
        return read;
    }

    private void round() throws IOException {
        rememberSigners();
        if (signers.isEmpty()) {
            return;
        }
        String name = context.machine().name();
        Versioned<RevocationList> read = read();
        if (read.revision() != 0 && !read.value().confirmedBy().contains(name) && hasPeers()) {
            var _ = update(list -> list.withConfirmation(name));
        }
    }

    /// Whether other machines may wait for this gateway's confirmation, even if it is read-only.
    private boolean hasPeers() throws IOException {
        return context.files().savedWithPeers().isPresent();
    }

    @Override
    public void close() {
        rounds.close();
    }
}

package io.leme.launcher.machine;

import io.leme.client.kv.Operation;
import io.leme.common.file.DurableFiles;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.authn.TrustedIssuers;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.machine.ClusterStore.Versioned;
import io.leme.machinery.pki.CertificateSubject;
import io.leme.machinery.pki.IssuerCheck;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import io.leme.machinery.pki.RequestSigner;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This gateway's copy of the [RevocationList]. Like roles, it is trusted for `--max-rule-age`
/// after the store has confirmed it. Only the CA of the generated certificates does not depend on
/// the store, because administrators have to get in without a quorum.
///
/// The list is also kept beside the CAs, and a store that has gone back gets it from there.
///
/// Threads: any.
final class Revocations implements RevocationCheck.Source, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Revocations.class);
    static final String KEY = "leme/cluster/revocations";
    private static final int MAX_SEEN_USERS = 50_000;
    private static final Duration MAX_ROUND = Duration.ofSeconds(1);

    /// The most rounds from one read to the next, also without `--max-rule-age`.
    private static final int MAX_PERIOD = 5;

    /// Short, so that a read that is lost with a leader can be repeated in time.
    private static final int READ_SECONDS = 3;

    private final MachineContext context;
    private final LongSupplier nanoTime;
    private final long maxAgeNanos;
    private final PeriodicTask rounds;

    /// Keeps replaced CAs, which the gateway trusts a little longer than their file does.
    private final Set<X509Certificate> signers = ConcurrentHashMap.newKeySet();

    private final Set<X509Certificate> ownAuthorities = ConcurrentHashMap.newKeySet();
    private final Set<String> seenUsers = ConcurrentHashMap.newKeySet();
    private volatile Copy copy;

    /// @param readNanos when the read began; empty if the store has not answered yet
    private record Copy(RevocationList list, OptionalLong readNanos) {}

    /// @param needsStore whether a list that may be stale gives no access
    private record Check(
            Revocations source, String serial, String user, long signedMillis, boolean needsStore)
            implements RevocationCheck {
        @Override
        public Status status() {
            Copy current = source.copy;
            if (current.list().revokes(serial, user, signedMillis)) {
                return Status.REVOKED;
            }
            return !needsStore || source.isFresh(current) ? Status.GOOD : Status.UNKNOWN;
        }
    }

    Revocations(MachineContext context, LongSupplier nanoTime) throws IOException {
        this.context = context;
        this.copy = new Copy(savedIn(context.data()), OptionalLong.empty());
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
        // A quiet watch confirms nothing, so the list is also read four times within that age.
        long period = maxAgeNanos / 4 / pause.toNanos();
        var task = context.store().watch().whenDue(Math.min(period, MAX_PERIOD), this::round);
        this.rounds = ClusterStore.repeat("revocations", pause, task);
    }

    static String serial(BigInteger number) {
        return "%032X".formatted(number);
    }

    static boolean wouldEnd(RevocationList list, RevocationCheck credentials) {
        return credentials instanceof TrustedIssuers(_, _, Check own)
                && list.revokes(own.serial(), own.user(), own.signedMillis());
    }

    /// The confirmation of a machine that also refuses the certificates of other CAs. Release 0.6
    /// confirms only with its name.
    static String forAllAuthorities(String machine) {
        return machine + "/all-authorities";
    }

    private static Path file(UpDataDirectory data) {
        return data.keys().resolve("revocations.json");
    }

    static RevocationList savedIn(UpDataDirectory data) throws IOException {
        return Files.exists(file(data))
                ? RecordJson.read(Files.readString(file(data)), RevocationList.class, file(data))
                : RevocationList.EMPTY;
    }

    static void save(RevocationList list, UpDataDirectory data) throws IOException {
        DurableFiles.writeSecret(file(data), RecordJson.write(list));
        DurableFiles.sync(data.keys());
    }

    /// Whether a certificate of this user has been shown to this gateway since its start.
    boolean hasSeen(String user) {
        return seenUsers.contains(user);
    }

    boolean trustsOtherAuthorities() {
        return context.settings().gateway().clientAuthority().isPresent();
    }

    private boolean isFresh(Copy current) {
        return current.readNanos().isPresent()
                && nanoTime.getAsLong() - current.readNanos().getAsLong() < maxAgeNanos;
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
    public RevocationCheck of(List<X509Certificate> chain) throws CertificateException {
        X509Certificate certificate = chain.getFirst();
        String user = CertificateSubject.of(certificate).commonName();
        if (seenUsers.size() < MAX_SEEN_USERS) {
            seenUsers.add(user);
        }
        rememberAuthorities();
        if (isIssuedBy(signers, certificate)) {
            long signedMillis =
                    RequestSigner.signingTime(certificate)
                            .map(Instant::toEpochMilli)
                            .orElse(RevocationList.NOT_REQUESTED);
            return new Check(this, serial(certificate.getSerialNumber()), user, signedMillis, true);
        }
        // A standby is there for the time in which nothing can confirm its copy.
        boolean needsStore =
                trustsOtherAuthorities()
                        && !context.settings().follows()
                        && !isIssuedBy(ownAuthorities, certificate);
        // The serials in the list are the signer's, and mean nothing for other CAs.
        return new Check(
                this, "", user, certificate.getNotBefore().toInstant().toEpochMilli(), needsStore);
    }

    private static boolean isIssuedBy(Set<X509Certificate> issuers, X509Certificate certificate) {
        return issuers.stream().anyMatch(each -> IssuerCheck.isIssuedBy(certificate, each));
    }

    private void rememberAuthorities() {
        try {
            var _ = signers();
            if (trustsOtherAuthorities()) {
                ownAuthorities.addAll(PemFiles.certificates(context.data().authority()));
            }
        } catch (PkiException e) {
            LOG.debug("The known CAs stay in use", e);
        }
    }

    /// Reads the list from the store, and enforces it from now on.
    RevocationList refresh() throws IOException {
        var _ = read();
        return copy.list();
    }

    /// Changes the list, in one transaction with other operations.
    RevocationList update(ClusterStore.Change<RevocationList> change, Operation... others)
            throws IOException {
        return context.store()
                .update(KEY, this::read, old -> change.apply(old.including(copy.list())), others);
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
        RevocationList before = copy.list();
        copy = new Copy(read.value().including(before), OptionalLong.of(start));
        if (!before.including(copy.list()).equals(before)) {
            try {
                save(copy.list(), context.data());
            } catch (UncheckedIOException e) {
                LOG.warn("A restore would not keep the last revocation: {}", e.getMessage());
            }
        }
        return read;
    }

    /// @return false while it waits for the first certificate that could be revoked
    private boolean round() throws IOException {
        rememberAuthorities();
        if (signers.isEmpty() && !trustsOtherAuthorities()) {
            return false;
        }
        String name = context.machine().name();
        String all = forAllAuthorities(name);
        Versioned<RevocationList> read = read();
        if (read.revision() != 0 && !read.value().confirmedBy().contains(all) && hasPeers()) {
            var _ = update(list -> list.withConfirmation(name).withConfirmation(all));
        } else if (!copy.list().equals(read.value()) && context.isWritable()) {
            var _ = update(list -> list);
        }
        return true;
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

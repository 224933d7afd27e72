package io.leme.launcher.machine;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Operation;
import io.leme.common.digest.Digests;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.authn.TokenFileAuthenticator;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.config.IdentityProviders;
import io.leme.launcher.machine.ClusterRecord.Machine;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.CertificateSubject;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records, lists and revokes the certificates of `leme kubeconfig`. Each has a key in the store
/// until it has expired and another one is issued.
///
/// @param others the other machines, which have to confirm a change
record UserCertificates(MachineContext context, Revocations revocations, List<Machine> others) {
    private static final Logger LOG = LoggerFactory.getLogger(UserCertificates.class);
    private static final String PREFIX = "leme/cluster/certificates/";
    private static final String REPLACE = "'leme ca replace' and 'leme ca finish' end it";
    private static final String TOKENS = SharedSettings.TOKENS;
    private static final int MAX_DROPPED = 100;
    private static final Duration POLL = Duration.ofMillis(100);

    /// The time in which a healthy machine confirms a change, and the time that a slow one gets.
    private static final Duration USUAL_WAIT = Duration.ofMillis(2500);

    private static final Duration LONGER_WAIT = Duration.ofMillis(7500);

    /// The time in which a gateway that has confirmed a revocation closes the connections.
    /// Certificates count in seconds, so one that is issued afterwards is also visibly newer.
    private static final Duration CLOSING = Duration.ofSeconds(1);

    /// @param issuer the name of its CA
    /// @param issued in RFC 3339, like `expires`
    record Issued(
            String serial,
            String user,
            List<String> groups,
            String issued,
            String expires,
            String issuer) {}

    record Listed(@JsonUnwrapped Issued certificate, String state) {}

    record Listing(List<Listed> certificates) {}

    /// @param user empty if a serial was revoked
    /// @param serials of the listed certificates that it covers
    /// @param running machines that have not confirmed it, although their gateway answers
    /// @param unreachable the other machines that have not confirmed it
    /// @param otherAccess what else may let this user in
    record Revoked(
            String user,
            List<String> serials,
            List<String> running,
            List<String> unreachable,
            List<String> otherAccess) {}

    /// Has to succeed before the certificate is handed out.
    void record(X509Certificate certificate, CertificateProfile profile) throws IOException {
        var issued =
                new Issued(
                        Revocations.serial(certificate.getSerialNumber()),
                        profile.commonName(),
                        profile.organizations(),
                        context.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString(),
                        certificate.getNotAfter().toInstant().toString(),
                        certificate.getIssuerX500Principal().getName());
        List<String> expired =
                context.store().list(PREFIX, Issued.class).stream()
                        .filter(this::hasExpired)
                        .map(Issued::serial)
                        .limit(MAX_DROPPED)
                        .toList();
        List<Operation> writes = new ArrayList<>();
        expired.forEach(serial -> writes.add(Operation.delete(ByteSequence.utf8(PREFIX + serial))));
        writes.add(ClusterStore.putOf(PREFIX + issued.serial(), issued));
        RevocationList list =
                revocations.update(
                        old -> old.withIssued(issued.serial(), issued.user(), expired),
                        writes.toArray(Operation[]::new));
        if (list.users().containsKey(issued.user())) {
            // A gateway refuses the certificate until it has read its exemption.
            var _ = awaitConfirmation(others, name -> name, USUAL_WAIT);
        }
    }

    Listing list() throws IOException {
        RevocationList list = revocations.refresh();
        List<String> trusted =
                revocations.signers().stream()
                        .map(each -> each.getSubjectX500Principal().getName())
                        .toList();
        List<Listed> all = new ArrayList<>();
        for (Issued each : unexpired()) {
            String state = trusted.contains(each.issuer()) ? "valid" : "ca-replaced";
            boolean revoked =
                    list.revokes(each.serial(), each.user(), RevocationList.NOT_REQUESTED);
            all.add(new Listed(each, revoked ? "revoked" : state));
        }
        return new Listing(all);
    }

    /// @param target a serial in hex, or the name of a user
    /// @param unlisted whether the user may be one that the cluster does not know
    /// @param tokenFile the one in force
    /// @param caller who would lose the answer with the connection, and maybe the last access
    Revoked revoke(
            String target, boolean unlisted, Optional<Path> tokenFile, RevocationCheck caller)
            throws IOException {
        List<Issued> listed = unexpired();
        String digits = target.replace(":", "");
        boolean isSerial =
                digits.matches("\\p{XDigit}{16,40}")
                        && listed.stream().noneMatch(each -> each.user().equals(target));
        String wanted = isSerial ? Revocations.serial(new BigInteger(digits, 16)) : target;
        requireNotGenerated(wanted);
        List<String> serials =
                listed.stream()
                        .filter(each -> wanted.equals(isSerial ? each.serial() : each.user()))
                        .map(Issued::serial)
                        .toList();
        if (isSerial && serials.isEmpty()) {
            throw Admissions.conflict(
                    "no listed certificate has this serial. Revoke an unlisted one by its"
                            + " user; if Leme has generated it for itself, "
                            + REPLACE);
        }
        boolean known =
                !serials.isEmpty()
                        || revocations.hasSeen(wanted)
                        || revocations.refresh().users().containsKey(wanted);
        if (!known && !unlisted) {
            throw Admissions.conflict(
                    ("no certificate of '%s' is listed, or has been used at this gateway. Check"
                                    + " the spelling; for a user of --client-ca-file or of a"
                                    + " signing request, add --unlisted")
                            .formatted(wanted));
        }
        long now = context.clock().millis();
        ClusterStore.Change<RevocationList> change =
                list -> isSerial ? list.withSerial(wanted) : list.withUser(wanted, now);
        if (Revocations.wouldEnd(change.apply(RevocationList.EMPTY), caller)) {
            throw Admissions.conflict(
                    "this would revoke the certificate of this request; use another kubeconfig");
        }
        var _ = revocations.update(change);
        LOG.info("Revoked the {} {}", isSerial ? "certificate" : "certificates of", wanted);
        UnaryOperator<String> confirmation =
                !isSerial && (serials.isEmpty() || revocations.trustsOtherAuthorities())
                        ? Revocations::forAllAuthorities
                        : name -> name;
        Map<Boolean, List<Machine>> answers =
                awaitConfirmation(others, confirmation, USUAL_WAIT).stream()
                        .collect(
                                Collectors.partitioningBy(
                                        each -> PeerPorts.speaksTls(each.report().gateway())));
        List<Machine> running =
                awaitConfirmation(answers.getOrDefault(true, List.of()), confirmation, LONGER_WAIT);
        LockSupport.parkNanos(CLOSING.toNanos());
        return new Revoked(
                isSerial ? "" : wanted,
                serials,
                names(running),
                names(answers.getOrDefault(false, List.of())),
                isSerial ? List.of() : otherAccess(wanted, tokenFile));
    }

    /// What may let this name in without a certificate. Identity providers can't be asked.
    private List<String> otherAccess(String user, Optional<Path> tokenFile) throws IOException {
        List<String> ways = new ArrayList<>();
        if (tokenFile.filter(file -> mayHaveToken(file, user)).isPresent()) {
            ways.add(TOKENS);
        }
        // The report of a machine has only the digest of its file.
        List<Machine> all = ClusterRecord.in(context.store()).value().machines();
        Optional<Path> regular = tokenFile.filter(Files::isRegularFile);
        String own = regular.isEmpty() ? "" : Digests.sha256Hex(Files.readAllBytes(regular.get()));
        all.stream()
                .filter(each -> names(others).contains(each.name()))
                .filter(each -> !own.equals(each.report().settings().getOrDefault(TOKENS, own)))
                .forEach(each -> ways.add("the different " + TOKENS + " of " + each.name()));
        IdentityProviders providers = context.settings().api().providers();
        providers
                .openId()
                .filter(each -> user.startsWith(each.userName().prefix()))
                .ifPresent(_ -> ways.add("--oidc-issuer-url"));
        providers.file().ifPresent(_ -> ways.add("--authentication-config"));
        providers.webhook().ifPresent(_ -> ways.add("the token webhook"));
        context.settings().gateway().frontProxy().ifPresent(_ -> ways.add("the front proxy"));
        if (user.matches("system:(serviceaccount|bootstrap):.*")) {
            ways.add("a token of this name");
        }
        return ways;
    }

    /// A pipe can't be read again, and an invalid file may have left tokens in force.
    private static boolean mayHaveToken(Path file, String user) {
        try {
            return !Files.isRegularFile(file)
                    || TokenFileAuthenticator.read(file, TokenScope.STANDARD).hasUser(user);
        } catch (IllegalArgumentException _) {
            return true;
        }
    }

    private static List<String> names(List<Machine> machines) {
        return machines.stream().map(Machine::name).toList();
    }

    private void requireNotGenerated(String serialOrName) throws IOException {
        for (String name :
                List.of(
                        "admin",
                        "operator",
                        "gateway",
                        "peer",
                        "kubelet-client",
                        "front-proxy/client")) {
            Path file = context.data().identity(name).certificate();
            if (Files.exists(file)
                    && hasSerialOrName(PemFiles.certificates(file).getFirst(), serialOrName)) {
                throw Admissions.conflict(
                        "Leme has generated pki/%s.crt for itself, so it can't be revoked; %s"
                                .formatted(name, REPLACE));
            }
        }
    }

    private static boolean hasSerialOrName(X509Certificate certificate, String wanted)
            throws IOException {
        try {
            return wanted.equals(Revocations.serial(certificate.getSerialNumber()))
                    || wanted.equals(CertificateSubject.of(certificate).commonName());
        } catch (CertificateException malformed) {
            throw new IOException(malformed.getMessage(), malformed);
        }
    }

    /// Reads the list at least once, so that this gateway enforces it.
    ///
    /// @param confirmation what the machine of a name has to write
    /// @return the machines that have not confirmed it in time
    private List<Machine> awaitConfirmation(
            List<Machine> awaited, UnaryOperator<String> confirmation, Duration patience)
            throws IOException {
        var limit = new WaitLimit(patience);
        while (true) {
            List<String> confirmed = revocations.refresh().confirmedBy();
            List<Machine> missing =
                    awaited.stream()
                            .filter(each -> !confirmed.contains(confirmation.apply(each.name())))
                            .toList();
            if (missing.isEmpty() || limit.isOver() || Thread.currentThread().isInterrupted()) {
                return missing;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private List<Issued> unexpired() throws IOException {
        return context.store().list(PREFIX, Issued.class).stream()
                .filter(each -> !hasExpired(each))
                .sorted(Comparator.comparing(Issued::user).thenComparing(Issued::issued))
                .toList();
    }

    private boolean hasExpired(Issued certificate) {
        return Instant.parse(certificate.expires()).isBefore(context.clock().instant());
    }
}

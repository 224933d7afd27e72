package io.leme.launcher.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.server.ProgramRoutes;
import io.leme.gateway.telemetry.ClusterMetrics;
import io.leme.launcher.flag.MachineSettings;
import io.leme.launcher.machine.JoinProtocol.Application;
import io.leme.launcher.machine.JoinProtocol.Greeting;
import io.leme.launcher.machine.MachinesReport.Finding;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClusterKeys.Phase;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The paths below `/leme/cluster/`. A machine that has never been asked to invite, to replace its
/// keys, or to issue or revoke a certificate stores nothing about its cluster.
///
/// Threads: any.
public final class ClusterRoutes implements AutoCloseable {
    private static final String ROOT = "/leme/cluster/";
    private static final Action EVERYTHING = new Action.OnResource("*", "*", "*", "", "", "");
    private static final String ACCESS_FLAGS =
            "--(token-auth|client-ca|service-account|auth|oidc|requestheader|admission|audit).*";
    private static final Duration MAX_LIFETIME = Duration.ofDays(3650);

    /// Bounds the reads of the store that callers without credentials can cause.
    private final Semaphore applicants = new Semaphore(8);

    private final MachineContext context;
    private final Closer closer = new Closer();
    private final SharedSettings shared;
    private final Revocations revocations;
    private final PlaintextRemoval plaintext;
    private volatile Optional<LocalMachine> local = Optional.empty();

    private interface Route {
        Record answer(Exchange exchange) throws IOException;
    }

    private interface JoinStep {
        Record take(Admissions admissions, JoinToken token, Application applicant)
                throws IOException;
    }

    private record InvitationRequest(long ttlSeconds) {}

    private record Invitation(String url, String token) {}

    private record Removal(String name) {}

    private record UserRequest(String name, List<String> groups, long ttlSeconds, String server) {}

    private record UserCredentials(String kubeconfig) {}

    private record RevocationRequest(String target, boolean unlisted) {}

    /// @param resources as for [PlaintextRemoval]
    public ClusterRoutes(
            MachineContext context,
            Supplier<Map<String, GroupResource>> resources,
            LongSupplier nanoTime)
            throws IOException {
        this.context = context;
        this.shared = new SharedSettings(context);
        if (context.isWritable() && context.files().key().isPresent()) {
            var _ = local();
        }
        this.revocations = closer.add(new Revocations(context, nanoTime));
        this.plaintext = closer.add(new PlaintextRemoval(context, resources));
    }

    public ProgramRoutes routes() {
        Map<String, Handler> authorized = new HashMap<>();
        BiConsumer<String, Route> post =
                (path, route) -> authorized.put(ROOT + path, forAdministrators(route));
        post.accept("invitations", this::invite);
        post.accept("removals", this::remove);
        post.accept("settings", each -> settings().apply(body(each, SettingsChange.Request.class)));
        post.accept("settings/show", _ -> settings().show());
        post.accept("encryption/rotate", this::rotate);
        post.accept("kubeconfigs", this::kubeconfig);
        post.accept("revocations", this::revoke);
        post.accept("ca/replace", _ -> advanceTo(Phase.NEW_KEYS_SIGN));
        post.accept("ca/finish", _ -> advanceTo(Phase.NO_REPLACEMENT));
        authorized.put(
                ROOT + "status", handler("GET", _ -> report(LastBackup.read(context.store()))));
        authorized.put(ROOT + "certificates", handler("GET", this::certificates));
        Map<String, Handler> open =
                Map.of(
                        JoinProtocol.GREETING, handler("GET", _ -> greeting()),
                        JoinProtocol.CHECK,
                                handler("POST", each -> forApplicant(each, Admissions::check)),
                        JoinProtocol.JOIN,
                                handler("POST", each -> forApplicant(each, Admissions::join)));
        var metrics =
                new ClusterMetrics(
                        () -> report(LastBackup.read(context.store())).counts(),
                        () -> LastBackup.read(context.store()).time());
        return new ProgramRoutes(
                authorized, open, Optional.of(metrics), revocations, shared::tokenFile);
    }

    private MachinesReport report(LastBackup backup) {
        return MachinesReport.of(context, local, backup)
                .with(plaintext.findings())
                .with(unloadedAccessFiles().stream().toList());
    }

    /// For a machine that stores nothing about its cluster, and so publishes no [MachineFacts].
    private synchronized Optional<Finding> unloadedAccessFiles() {
        if (local.isPresent()) {
            return Optional.empty();
        }
        String unloaded;
        try {
            unloaded =
                    shared.facts().pending().stream()
                            .filter(flag -> flag.matches(ACCESS_FLAGS))
                            .collect(Collectors.joining(", "));
        } catch (IOException unreadable) {
            unloaded = String.valueOf(unreadable.getMessage());
        }
        return unloaded.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Finding(
                                MachinesReport.Kind.RESTART_NEEDED,
                                context.machine().name()
                                        + " has not loaded the current "
                                        + unloaded
                                        + ".",
                                "Check that the file is valid. If it is, restart 'leme up'."));
    }

    private Record greeting() {
        String authorities = PemFiles.bundle(PemFiles.certificates(context.data().authority()));
        return new Greeting(authorities, context.clock().millis());
    }

    private Record invite(Exchange exchange) throws IOException {
        Duration lifetime = lifetime(body(exchange, InvitationRequest.class).ttlSeconds());
        return new Invitation(context.gatewayUrl(), admissions().invite(lifetime).text());
    }

    private Record remove(Exchange exchange) throws IOException {
        Removal removal = body(exchange, Removal.class);
        admissions().remove(removal.name());
        return removal;
    }

    /// Why this machine is not ready, although its gateway could serve.
    public Optional<String> fault() {
        return local.flatMap(LocalMachine::fault);
    }

    private SettingsChange settings() throws IOException {
        return new SettingsChange(context, local());
    }

    private Record rotate(Exchange exchange) throws IOException {
        var progress = local().rotation().advance(body(exchange, KeyRotation.Request.class));
        if (progress.step() == SharedEncryption.Step.DONE) {
            plaintext.run(/* again= */ true);
        }
        return progress;
    }

    private Record advanceTo(Phase goal) throws IOException {
        return new KeyReplacement(context, local()).advanceTo(goal);
    }

    private Record kubeconfig(Exchange exchange) throws IOException {
        UserRequest user = body(exchange, UserRequest.class);
        // The certificate builder reads a leading '#' as hex, and drops a leading backslash.
        if (!Stream.concat(Stream.of(user.name()), user.groups().stream())
                .allMatch(name -> name != null && name.matches("[^#\\\\\\s]\\P{Cntrl}{0,63}"))) {
            throw invalid("a user or group has 1 to 64 characters, and begins with no '#' or '\\'");
        }
        String server = user.server().isEmpty() ? context.clusterUrl() : user.server();
        if (!server.matches("https://[!-~]+")) {
            throw invalid("the server is not of the form https://HOST:PORT");
        }
        // Without a quorum, the roles that have allowed this request may be revoked.
        var _ = context.store().members();
        var profile = CertificateProfile.person(user.name(), user.groups().toArray(String[]::new));
        var issued = context.keys().kubeconfig(server, profile, lifetime(user.ttlSeconds()));
        userCertificates().record(issued.certificate(), profile);
        return new UserCredentials(issued.text());
    }

    private Record certificates(Exchange exchange) throws IOException {
        requireAdministrator(exchange);
        return userCertificates().list();
    }

    private Record revoke(Exchange exchange) throws IOException {
        RevocationRequest request = body(exchange, RevocationRequest.class);
        String target = request.target();
        if (!target.matches("\\P{Cntrl}{1,512}")) {
            throw invalid("a serial or user has 1 to 512 characters, and no control characters");
        }
        return userCertificates()
                .revoke(
                        target,
                        request.unlisted(),
                        context.settings().gateway().tokens().flatMap(shared::tokenFile),
                        exchange.revocation());
    }

    private UserCertificates userCertificates() throws IOException {
        ClusterRecord record = local.isPresent() ? local().read() : ClusterRecord.EMPTY;
        return new UserCertificates(
                context,
                revocations,
                record.without(each -> each.peerUrl().equals(context.peerUrl())).machines());
    }

    /// The permission for the path is not enough, because these routes give full control.
    private Handler forAdministrators(Route route) {
        return handler(
                "POST",
                exchange -> {
                    requireAdministrator(exchange);
                    // A page of another site can send other types with a browser's certificate.
                    if (!exchange.request().header("content-type").startsWith("application/json")) {
                        throw ApiErrors.of(
                                StatusReason.UNSUPPORTED_MEDIA_TYPE, "the body must be JSON");
                    }
                    if (!context.isWritable()) {
                        throw Admissions.conflict("this gateway is read-only");
                    }
                    return route.answer(exchange);
                });
    }

    private static void requireAdministrator(Exchange exchange) {
        if (!(exchange.decide(EVERYTHING) instanceof Decision.Allowed)
                || !exchange.isImpersonationAllowed(EVERYTHING)) {
            throw ApiErrors.of(StatusReason.FORBIDDEN, "only a cluster administrator may do this");
        }
    }

    private Record forApplicant(Exchange exchange, JoinStep step) throws IOException {
        JoinToken token =
                exchange.request()
                        .credentials()
                        .bearerToken()
                        .flatMap(JoinToken::parse)
                        .filter(_ -> local.isPresent())
                        .orElseThrow(Admissions::unknownToken);
        if (!applicants.tryAcquire()) {
            throw ApiErrors.of(StatusReason.SERVICE_UNAVAILABLE, "too many machines are joining");
        }
        try {
            admissions().authenticate(token);
            Application applicant = body(exchange, Application.class);
            if (!MachineSettings.isName(applicant.name())) {
                throw invalid("the name is malformed");
            }
            return step.take(admissions(), token, applicant);
        } finally {
            applicants.release();
        }
    }

    private Admissions admissions() throws IOException {
        Optional<String> obstacle = context.whySingle();
        if (obstacle.isPresent()) {
            throw Admissions.conflict("no machine can join or leave: " + obstacle.get());
        }
        return new Admissions(context, local());
    }

    /// Publishes this machine's facts now, because the cluster refuses changes of settings until
    /// every machine has published them.
    public void report() {
        local.ifPresent(LocalMachine::report);
    }

    private synchronized LocalMachine local() throws IOException {
        if (local.isEmpty()) {
            local = Optional.of(closer.add(new LocalMachine(context, shared)));
        }
        return local.orElseThrow();
    }

    private static Handler handler(String method, Route route) {
        return exchange -> {
            if (!exchange.request().method().equals(method)) {
                throw ApiErrors.of(StatusReason.METHOD_NOT_ALLOWED, "this path takes " + method);
            }
            try {
                byte[] body = RecordJson.write(route.answer(exchange)).getBytes(UTF_8);
                return Reply.json(Reply.OK, body).with("cache-control", "no-store");
            } catch (StoreException e) {
                String why = e.code() == ErrorCode.DEADLINE_EXCEEDED ? "no answer" : e.text();
                throw ApiErrors.of(
                        StatusReason.SERVICE_UNAVAILABLE,
                        "the store has not confirmed the request (" + why + "); see 'leme status'");
            } catch (IOException | PkiException e) {
                throw ApiErrors.of(StatusReason.INTERNAL_ERROR, String.valueOf(e.getMessage()));
            }
        };
    }

    private static <T extends Record> T body(Exchange exchange, Class<T> type) {
        try {
            return RecordJson.read(
                    new String(exchange.request().body().get(), UTF_8), type, "the request");
        } catch (IOException malformed) {
            throw invalid(String.valueOf(malformed.getMessage()));
        }
    }

    private static Duration lifetime(long seconds) {
        if (seconds < 1 || seconds > MAX_LIFETIME.toSeconds()) {
            throw invalid("the lifetime must be from one second to ten years");
        }
        return Duration.ofSeconds(seconds);
    }

    private static ApiException invalid(String message) {
        return ApiErrors.of(StatusReason.BAD_REQUEST, message);
    }

    @Override
    public void close() {
        closer.close();
    }
}

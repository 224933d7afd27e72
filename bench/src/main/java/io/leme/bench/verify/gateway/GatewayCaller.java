package io.leme.bench.verify.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundContext;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.FaultyGateway;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.ApiResponse;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/// Sends the requests of one user to one gateway.
///
/// Thread-safe.
final class GatewayCaller {
    static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/";
    static final String ADMINISTRATOR = "administrator";

    /// The user whose role is tightened, and who uses keys.
    static final String TENANT = "tenant";

    /// A client then gives up, and goes on with other requests while the fault lasts.
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// While requests take longer than that, so that an overloaded machine still serves some.
    private static final Duration PATIENT_TIMEOUT = Duration.ofSeconds(60);

    private static final String SECRET = UUID.randomUUID().toString();

    private final String gateway;
    private final ApiCaller user;
    private final ApiCaller tenant;
    private final RoundContext round;
    private volatile Duration timeout = TIMEOUT;

    private GatewayCaller(String gateway, ApiCaller user, ApiCaller tenant, RoundContext round) {
        this.gateway = gateway;
        this.user = user;
        this.tenant = tenant;
        this.round = round;
    }

    /// @param closer ends the connections
    static GatewayCaller ofAdministrator(FaultyGateway gateway, RoundContext round, Closer closer)
            throws IOException, InterruptedException {
        ApiEndpoint server = gateway.server().endpoint();
        ApiCaller user = closer.add(server.withToken(tokenOf(ADMINISTRATOR)).connect());
        ApiCaller tenant = closer.add(server.withToken(tokenOf(TENANT)).connect());
        return new GatewayCaller(
                gateway.toString(), user.reconnecting(), tenant.reconnecting(), round);
    }

    static String tokenOf(String user) {
        return user + "-" + SECRET;
    }

    /// A new caller of the same gateway.
    GatewayCaller asTenant() {
        return new GatewayCaller(gateway, tenant, tenant, round);
    }

    String gateway() {
        return gateway;
    }

    ApiAnswer get(String path) throws InterruptedException {
        return send("GET", path, "");
    }

    /// @param body JSON, in which single quotes stand for double ones; a merge patch for `PATCH`
    ApiAnswer send(String method, String path, String body) throws InterruptedException {
        String json = body.replace('\'', '"');
        OutgoingRequest request =
                method.equals("PATCH")
                        ? OutgoingRequest.mergePatch(path, json)
                        : OutgoingRequest.of(
                                HttpMethod.valueOf(method), path, json.getBytes(UTF_8));
        long invoked = System.nanoTime();
        ApiResponse received = exchange(request);
        long returned = System.nanoTime();
        JsonNode response = ApiAnswer.parse(received.text());
        var answer = new ApiAnswer(invoked, returned, received.status(), response);
        timeout = returned - invoked >= TIMEOUT.toNanos() ? PATIENT_TIMEOUT : TIMEOUT;
        round.latencies().add(invoked, returned, answer.isDecided());
        if (answer.isUnexpected()) {
            String text = "%s has answered %s %s with %s";
            round.addViolation(Guarantee.ANSWERS, text, gateway, method, path, response);
        }
        return answer;
    }

    /// An interrupted request counts as unanswered, because it may have an effect.
    private ApiResponse exchange(OutgoingRequest request) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try {
            return user.attempt(request, timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ApiResponse.none(e, 0);
        }
    }

    /// Passes on the events of a watch, or the Status of its refusal, when it has ended, broken or
    /// been interrupted.
    ///
    /// @param path without `watch` and `timeoutSeconds`, with other parameters
    void watch(String path, int seconds, Consumer<JsonNode> receiver) throws InterruptedException {
        Queue<JsonNode> events = new ConcurrentLinkedQueue<>();
        String watch = path + "&watch=true&timeoutSeconds=" + seconds;
        try {
            stream(watch, timeout.plusSeconds(seconds), events);
        } finally {
            events.forEach(receiver);
        }
    }

    /// Adds the events of a watch as they arrive, or the Status of its refusal, until it ends or
    /// breaks, or until the limit is over.
    void stream(String path, Duration limit, Queue<JsonNode> events) throws InterruptedException {
        Consumer<ObjectHead> add = event -> events.add(ApiAnswer.parse(event.json()));
        ApiResponse end = user.stream(OutgoingRequest.get(path), limit, add);
        if (end.bytes() > 0) {
            events.add(ApiAnswer.parse(end.text()));
        }
    }

    /// Repeats a write until it has taken effect, or reports that it does not. An attempt that has
    /// timed out may have succeeded, so the next may find the work done.
    void write(String method, String path, String body) throws IOException, InterruptedException {
        String done = method.equals("DELETE") ? "NotFound" : "AlreadyExists";
        var answers = new ArrayList<ApiAnswer>();
        if (round.timesOut(
                () -> {
                    answers.add(send(method, path, body));
                    return answers.getLast().succeeded() || answers.getLast().reason().equals(done);
                })) {
            String text = "%s keeps answering %s %s with %s";
            round.addViolation(Guarantee.LIVENESS, text, gateway, method, path, answers.getLast());
        }
    }

    /// Creates an object.
    ///
    /// @param fields all but its metadata; may be empty
    void create(String collection, String name, String fields)
            throws IOException, InterruptedException {
        String rest = fields.isEmpty() ? "" : "," + fields;
        write("POST", collection, "{'metadata':{'name':'" + name + "'}" + rest + "}");
    }

    void createNamespace(String name) throws IOException, InterruptedException {
        create("/api/v1/namespaces", name, "");
    }

    /// Creates a binding that has the name of the role.
    void grantToTenant(String namespace, String kind, String role)
            throws IOException, InterruptedException {
        String grant =
                "'roleRef':{'kind':'%s','name':'%s'},'subjects':[{'kind':'User','name':'%s'}]"
                        .formatted(kind, role, TENANT);
        create(RBAC + namespace + "/rolebindings", role, grant);
    }
}

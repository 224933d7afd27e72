package io.leme.bench.verify.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundContext;
import io.leme.testbed.cluster.FaultyGateway;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// Sends the requests of one user to one gateway.
///
/// Thread-safe.
@SuppressWarnings("JdkObsolete") // The HTTP client's thread appends while a caller reads.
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

    private final FaultyGateway gateway;
    private final HttpClient http;
    private final String user;
    private final RoundContext round;
    private volatile Duration timeout = TIMEOUT;

    GatewayCaller(FaultyGateway gateway, HttpClient http, String user, RoundContext round) {
        this.gateway = gateway;
        this.http = http;
        this.user = user;
        this.round = round;
    }

    static String tokenOf(String user) {
        return user + "-" + SECRET;
    }

    /// A new caller of the same gateway.
    GatewayCaller asTenant() {
        return new GatewayCaller(gateway, http, TENANT, round);
    }

    String gateway() {
        return gateway.toString();
    }

    ApiAnswer get(String path) throws InterruptedException {
        return send("GET", path, "");
    }

    /// @param body JSON, in which single quotes stand for double ones; a merge patch for `PATCH`
    ApiAnswer send(String method, String path, String body) throws InterruptedException {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        HttpRequest.Builder request = request(path).header("Content-Type", type);
        request.method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        var received = new StringBuffer();
        long invoked = System.nanoTime();
        int code = exchange(request, timeout, received);
        long returned = System.nanoTime();
        JsonNode response = ApiAnswer.parse(code == 0 ? "" : received.toString());
        var answer = new ApiAnswer(invoked, returned, code, response);
        timeout = returned - invoked >= TIMEOUT.toNanos() ? PATIENT_TIMEOUT : TIMEOUT;
        round.latencies().add(invoked, returned, answer.isDecided());
        if (answer.isUnexpected()) {
            String text = "%s has answered %s %s with %s";
            round.addViolation(Guarantee.ANSWERS, text, gateway, method, path, response);
        }
        return answer;
    }

    /// Returns the events of a watch, or the Status of its refusal, when it has ended or broken.
    ///
    /// @param path without `watch` and `timeoutSeconds`, with other parameters
    List<JsonNode> watch(String path, int seconds) throws InterruptedException {
        var received = new StringBuffer();
        String watch = path + "&watch=true&timeoutSeconds=" + seconds;
        stream(watch, timeout.plusSeconds(seconds), received);
        return ApiAnswer.parseLines(received.toString());
    }

    /// Appends a response as it arrives, until it ends or breaks, or until the limit is over.
    void stream(String path, Duration limit, StringBuffer received) throws InterruptedException {
        var _ = exchange(request(path), limit, received);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(gateway.url().resolve(path))
                .header("Authorization", "Bearer " + tokenOf(user));
    }

    /// An interrupted request counts as unanswered, because it may have an effect.
    ///
    /// @return the status code; 0 if there is no complete response
    private int exchange(HttpRequest.Builder request, Duration limit, StringBuffer received)
            throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Consumer<byte[]> append = bytes -> received.append(new String(bytes, UTF_8));
        var pending =
                http.sendAsync(
                        request.build(),
                        HttpResponse.BodyHandlers.ofByteArrayConsumer(
                                part -> part.ifPresent(append)));
        try {
            return pending.get(limit.toMillis(), TimeUnit.MILLISECONDS).statusCode();
        } catch (ExecutionException | TimeoutException _) {
            return 0;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return 0;
        } finally {
            pending.cancel(true);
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

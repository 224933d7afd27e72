package io.leme.bench.verify.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.testbed.cluster.FaultyGateway;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// Sends the requests of one user to one gateway.
///
/// Thread-safe.
final class GatewayCaller {
    /// A client then gives up, and goes on with other requests while the fault lasts.
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// While requests take longer than that, so that an overloaded machine still serves some.
    private static final Duration PATIENT_TIMEOUT = Duration.ofSeconds(60);

    private static final int MAX_EVENTS_OF_A_WATCH = 100_000;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String gateway;
    private final URI url;
    private final HttpClient http;
    private final String token;
    private final GatewayRecording recording;
    private volatile Duration timeout = TIMEOUT;

    GatewayCaller(
            FaultyGateway gateway, HttpClient http, String token, GatewayRecording recording) {
        this.gateway = gateway.toString();
        this.url = gateway.url();
        this.http = http;
        this.token = token;
        this.recording = recording;
    }

    String gateway() {
        return gateway;
    }

    ApiAnswer get(String path) throws InterruptedException {
        return send("GET", path, "");
    }

    /// @param body JSON, in which single quotes stand for double ones; a merge patch for `PATCH`
    ApiAnswer send(String method, String path, String body) throws InterruptedException {
        HttpRequest request =
                request(path)
                        .header(
                                "Content-Type",
                                method.equals("PATCH")
                                        ? "application/merge-patch+json"
                                        : "application/json")
                        .method(
                                method,
                                HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                        .build();
        ApiAnswer answer = exchange(request);
        boolean slow = answer.returned() - answer.invoked() >= TIMEOUT.toNanos();
        timeout = slow ? PATIENT_TIMEOUT : TIMEOUT;
        recording.latencies().add(answer.invoked(), answer.returned(), answer.isDecided());
        if (answer.isUnexpected()) {
            recording.addViolation(
                    "answers",
                    "%s has answered %s %s with %s"
                            .formatted(gateway, method, path, answer.body()));
        }
        return answer;
    }

    /// An interrupted request is returned as unanswered, because it may have an effect.
    private ApiAnswer exchange(HttpRequest request) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        long invoked = System.nanoTime();
        var pending = http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
        try {
            HttpResponse<String> response = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return new ApiAnswer(
                    invoked, System.nanoTime(), response.statusCode(), parse(response.body()));
        } catch (ExecutionException | TimeoutException _) {
            return unanswered(invoked);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return unanswered(invoked);
        } finally {
            pending.cancel(true);
        }
    }

    private static ApiAnswer unanswered(long invoked) {
        return new ApiAnswer(invoked, System.nanoTime(), 0, MissingNode.getInstance());
    }

    /// Passes on the events of a watch, or the Status of its refusal, until it ends or breaks.
    ///
    /// @param path without `watch` and `timeoutSeconds`, with other parameters
    void watch(String path, int seconds, Consumer<JsonNode> events) throws InterruptedException {
        stream(
                path + "&watch=true&timeoutSeconds=" + seconds,
                timeout.plusSeconds(seconds),
                events);
    }

    /// Passes on the lines of a response until it ends or breaks, or until the limit is over.
    void stream(String path, Duration limit, Consumer<JsonNode> events)
            throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        var lines = new LineQueue();
        var pending =
                http.sendAsync(
                        request(path).build(), HttpResponse.BodyHandlers.fromLineSubscriber(lines));
        var _ = pending.whenComplete((_, _) -> lines.onComplete());
        try {
            for (JsonNode event = lines.next(deadline);
                    !event.isMissingNode();
                    event = lines.next(deadline)) {
                events.accept(event);
            }
        } finally {
            pending.cancel(true);
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(url.resolve(path)).header("Authorization", "Bearer " + token);
    }

    /// A missing node for an empty text, and for one that a fault has cut short.
    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException _) {
            return MissingNode.getInstance();
        }
    }

    /// The lines of a response, for a reader with a deadline. An empty line stands for the end.
    private static final class LineQueue implements Flow.Subscriber<String> {
        private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

        JsonNode next(long deadline) throws InterruptedException {
            String line = lines.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            return parse(line == null ? "" : line);
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(MAX_EVENTS_OF_A_WATCH);
        }

        @Override
        public void onNext(String line) {
            lines.add(line);
        }

        @Override
        public void onError(Throwable broken) {
            onComplete();
        }

        @Override
        public void onComplete() {
            lines.add("");
        }
    }
}

package io.leme.bench.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.OutgoingRequest;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Sends the requests of `leme get pods -A` and `leme log`, checks their answers, and returns the
/// milliseconds for which it has waited.
final class HistoryReads {
    private static final String GROUP = "/apis/history.leme.io/v1alpha1";
    private static final String PODS = "/api/v1/pods?limit=2000";
    private static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";
    private static final Pattern CONTINUE = Pattern.compile("\"continue\":\"([^\"]+)\"");
    private static final Pattern ROW = Pattern.compile("\"cells\":");
    private static final int LOGGED_CHANGES = 100;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpConnections api;
    private final int pods;
    private long waitedNanos;

    HistoryReads(HttpConnections api, int pods) {
        this.api = api;
        this.pods = pods;
    }

    double listPresent() throws IOException, InterruptedException {
        waitedNanos = 0;
        list(PODS);
        return waitedNanos / 1e6;
    }

    /// Asks for the moment by the time of `revision`, as a user would.
    double listAt(long revision) throws IOException, InterruptedException {
        String time = json(GROUP + "/moments/" + revision).path("time").asText();
        waitedNanos = 0;
        String found = json(GROUP + "/moments/" + time).path("revision").asText();
        list(GROUP + "/moments/" + found + "/objects" + PODS);
        return waitedNanos / 1e6;
    }

    /// The newest changes of a pod, with their differences.
    double log(WrittenHistory.Pod pod) throws IOException, InterruptedException {
        waitedNanos = 0;
        String selector =
                "object.resource=pods,object.namespace=%s,object.name=%s"
                        .formatted(pod.namespace(), pod.name());
        JsonNode page =
                json(
                        GROUP
                                + "/changes?limit="
                                + LOGGED_CHANGES
                                + "&fieldSelector="
                                + URLEncoder.encode(selector, UTF_8));
        JsonNode changes = page.path("items");
        if (changes.size() < LOGGED_CHANGES
                && !changes.path(changes.size() - 1).path("type").asText().equals("Added")) {
            throw new IOException(
                    "the log of %s ends after %d changes".formatted(pod, changes.size()));
        }
        return waitedNanos / 1e6;
    }

    /// At a moment some pods are deleted and not yet replaced, but never those that last.
    private void list(String path) throws IOException, InterruptedException {
        long rows = 0;
        String next = "";
        do {
            String page = call(OutgoingRequest.get(path + next).accepting(TABLE));
            rows += ROW.matcher(page).results().count();
            Matcher token = CONTINUE.matcher(page);
            next = token.find() ? "&continue=" + URLEncoder.encode(token.group(1), UTF_8) : "";
        } while (!next.isEmpty());
        if (rows > pods || rows < Math.max(pods / 2, pods - HistoryWriter.IN_FLIGHT)) {
            throw new IOException("%s has %d pods, not %d".formatted(path, rows, pods));
        }
    }

    private JsonNode json(String path) throws IOException, InterruptedException {
        return JSON.readTree(call(OutgoingRequest.get(path)));
    }

    private String call(OutgoingRequest request) throws IOException, InterruptedException {
        long start = System.nanoTime();
        String body = api.call(request).await(200);
        waitedNanos += System.nanoTime() - start;
        return body;
    }
}

package io.leme.store.rpc.http;

import static io.netty.handler.codec.http.HttpResponseStatus.BAD_REQUEST;
import static io.netty.handler.codec.http.HttpResponseStatus.INTERNAL_SERVER_ERROR;
import static io.netty.handler.codec.http.HttpResponseStatus.METHOD_NOT_ALLOWED;
import static io.netty.handler.codec.http.HttpResponseStatus.NOT_FOUND;
import static io.netty.handler.codec.http.HttpResponseStatus.OK;
import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE;
import static io.netty.handler.codec.http.HttpResponseStatus.SERVICE_UNAVAILABLE;

import io.leme.common.etcdjson.GatewayPaths;
import io.leme.common.process.ProcessMetric;
import io.leme.store.config.Release;
import io.leme.store.service.BoundedExecutor;
import io.leme.store.service.maintenance.HealthChecks;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The HTTP endpoints of the client port that are not gRPC: health, version, variables and metrics
/// for GET, and the JSON gateway, if it is enabled.
public final class HttpEndpoints {
    static final TextReply TOO_LARGE = TextReply.text(REQUEST_ENTITY_TOO_LARGE, "too large\n");

    private final HealthChecks health;
    private final Supplier<String> metrics;
    private final BoundedExecutor scrapes;
    private final Optional<JsonGateway> gateway;
    private final HttpAccessRules access;
    private final Map<String, Supplier<CompletableFuture<Optional<String>>>> livenessChecks =
            new LinkedHashMap<>();
    private final Map<String, Supplier<CompletableFuture<Optional<String>>>> readinessChecks =
            new LinkedHashMap<>();

    /// @param metrics renders the page of metrics; runs on `scrapes`, because it may take long
    public HttpEndpoints(
            HealthChecks health,
            Supplier<String> metrics,
            BoundedExecutor scrapes,
            Optional<JsonGateway> gateway,
            HttpAccessRules access) {
        this.access = access;
        this.gateway = gateway;
        this.health = health;
        this.metrics = metrics;
        this.scrapes = scrapes;
        livenessChecks.put("serializable_read", health::serializableRead);
        readinessChecks.put("data_corruption", health::dataCorruption);
        readinessChecks.put("serializable_read", health::serializableRead);
        readinessChecks.put("linearizable_read", health::linearizableRead);
        readinessChecks.put("non_learner", health::nonLearner);
    }

    /// Cancelling the future also cancels a call of the gateway that waits for others.
    // An exception must become a response, or the client would wait for ever.
    @SuppressWarnings("IllegalCatch")
    CompletableFuture<HttpReply> handle(ReceivedRequest request) {
        try {
            return access.refusal(request)
                    .map(CompletableFuture::<HttpReply>completedFuture)
                    .orElseGet(() -> route(request));
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    Map<String, String> corsHeaders(@Nullable CharSequence origin) {
        return access.corsHeaders(origin);
    }

    /// Whether the request takes a place in the queue of scrapes.
    static boolean isScrape(ReceivedRequest request) {
        return request.uri().startsWith("/metrics") || request.uri().startsWith("/debug/vars");
    }

    static HttpReply internalError(Throwable failure) {
        return TextReply.text(INTERNAL_SERVER_ERROR, failure + "\n");
    }

    private CompletableFuture<HttpReply> route(ReceivedRequest request) {
        QueryStringDecoder query = new QueryStringDecoder(request.uri());
        if (!isValid(query)) {
            return CompletableFuture.completedFuture(TextReply.of(BAD_REQUEST));
        }
        if (request.method().equals("OPTIONS")) {
            return CompletableFuture.completedFuture(TextReply.text(OK, ""));
        }
        if (gateway.isPresent() && GatewayPaths.isGatewayPath(query.path())) {
            return gateway.get().handle(request);
        }
        return request.isGetOrHead()
                ? handle(query).thenApply(Function.identity())
                : CompletableFuture.completedFuture(
                        TextReply.text(METHOD_NOT_ALLOWED, "Method Not Allowed\n"));
    }

    private static boolean isValid(QueryStringDecoder request) {
        try {
            var _ = request.path();
            var _ = request.parameters();
            return true;
        } catch (IllegalArgumentException badEscape) {
            return false;
        }
    }

    private CompletableFuture<TextReply> handle(QueryStringDecoder request) {
        String path = request.path();
        return switch (path) {
            case "/health" -> health(request.parameters()).thenApply(this::countHealthCheck);
            case "/version" -> completed(version());
            case "/debug/vars" ->
                    scrapes.submit(this::variables).exceptionally(HttpEndpoints::failed);
            case "/metrics" ->
                    scrapes.submit(() -> metricsPage(request.parameters().get("prefix")))
                            .exceptionally(HttpEndpoints::failed);
            default -> probe(path, request.parameters());
        };
    }

    private CompletableFuture<TextReply> health(Map<String, List<String>> parameters) {
        List<String> excluded = parameters.getOrDefault("exclude", List.of());
        Optional<String> alarm =
                health.alarms().stream().filter(name -> !excluded.contains(name)).findFirst();
        if (alarm.isPresent()) {
            return completed(unhealthy("ALARM " + alarm.get()));
        }
        if (parameters.getOrDefault("serializable", List.of()).contains("true")) {
            return health.serializableRead().thenApply(HttpEndpoints::health);
        }
        if (!health.hasLeader()) {
            return completed(unhealthy("RAFT NO LEADER"));
        }
        return health.linearizableRead().thenApply(HttpEndpoints::health);
    }

    private TextReply countHealthCheck(TextReply reply) {
        health.counters().countResponse(reply.status().equals(OK));
        return reply;
    }

    private static TextReply health(Optional<String> failure) {
        return failure.map(reason -> unhealthy("RANGE ERROR:" + reason))
                .orElse(TextReply.json(OK, "{\"health\":\"true\",\"reason\":\"\"}"));
    }

    private static TextReply unhealthy(String reason) {
        String quoted = reason.replace("\\", "\\\\").replace("\"", "\\\"");
        return TextReply.json(
                SERVICE_UNAVAILABLE, "{\"health\":\"false\",\"reason\":\"" + quoted + "\"}");
    }

    private CompletableFuture<TextReply> probe(String path, Map<String, List<String>> parameters) {
        String[] parts = path.split("/", -1);
        Map<String, Supplier<CompletableFuture<Optional<String>>>> checks =
                switch (parts.length > 1 ? parts[1] : "") {
                    case "livez" -> livenessChecks;
                    case "readyz" -> readinessChecks;
                    default -> Map.of();
                };
        boolean single = parts.length == 3;
        boolean known = single ? checks.containsKey(parts[2]) : parts.length == 2;
        if (checks.isEmpty() || !known) {
            return completed(TextReply.text(NOT_FOUND, "404 page not found\n"));
        }
        if (single) {
            return run(parts[1], Map.of(parts[2], checks.get(parts[2])), parameters);
        }

        Map<String, Supplier<CompletableFuture<Optional<String>>>> included =
                new LinkedHashMap<>(checks);
        included.keySet().removeAll(Set.copyOf(parameters.getOrDefault("exclude", List.of())));
        return run(parts[1], included, parameters);
    }

    private CompletableFuture<TextReply> run(
            String probe,
            Map<String, Supplier<CompletableFuture<Optional<String>>>> checks,
            Map<String, List<String>> parameters) {
        Map<String, CompletableFuture<Optional<String>>> outcomes = new LinkedHashMap<>();
        checks.forEach((name, check) -> outcomes.put(name, check.get()));
        return CompletableFuture.allOf(outcomes.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> report(probe, outcomes, parameters.containsKey("verbose")));
    }

    private TextReply report(
            String probe,
            Map<String, CompletableFuture<Optional<String>>> outcomes,
            boolean verbose) {
        List<String> lines = new ArrayList<>();
        boolean healthy = true;
        for (var outcome : outcomes.entrySet()) {
            Optional<String> failure = outcome.getValue().join();
            healthy = healthy && failure.isEmpty();
            health.counters().count(probe, outcome.getKey(), failure.isEmpty());
            lines.add(
                    failure.map(reason -> "[-]" + outcome.getKey() + " failed: " + reason + "\n")
                            .orElse("[+]" + outcome.getKey() + " ok\n"));
        }
        String details = String.join("", lines);
        if (!healthy) {
            return TextReply.text(SERVICE_UNAVAILABLE, details);
        }
        return TextReply.text(OK, verbose ? details + "ok\n" : "ok\n");
    }

    /// @param prefixes of the names of the wanted metrics; null for all
    private TextReply metricsPage(@Nullable List<String> prefixes) {
        String page = metrics.get();
        if (prefixes != null) {
            page =
                    page.lines()
                            .filter(line -> prefixes.stream().anyMatch(fromName(line)::startsWith))
                            .collect(Collectors.joining("\n", "", "\n"));
        }
        return new TextReply(OK, "text/plain; version=0.0.4; charset=utf-8", page);
    }

    private static String fromName(String line) {
        return line.startsWith("# ") ? line.substring("# HELP ".length()) : line;
    }

    /// etcd's own variables. Those of Go are left out: its memory, and the command line, which may
    /// have passwords.
    private TextReply variables() {
        return TextReply.json(
                OK,
                "{\"file_descriptor_limit\":%s,\"raft.status\":%s}\n"
                        .formatted(ProcessMetric.maxFileDescriptors(), health.raftStatus()));
    }

    private static TextReply failed(Throwable failure) {
        return TextReply.text(SERVICE_UNAVAILABLE, failure.getMessage() + "\n");
    }

    private static TextReply version() {
        return TextReply.json(
                OK,
                "{\"etcdserver\":\"%s\",\"etcdcluster\":\"%s\",\"storage\":\"%s\"}"
                        .formatted(
                                Release.ETCD_VERSION,
                                Release.ETCD_MINOR_VERSION,
                                Release.ETCD_MINOR_VERSION));
    }

    private static CompletableFuture<TextReply> completed(TextReply reply) {
        return CompletableFuture.completedFuture(reply);
    }
}

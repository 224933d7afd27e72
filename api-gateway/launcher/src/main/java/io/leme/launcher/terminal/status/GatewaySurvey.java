package io.leme.launcher.terminal.status;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.common.net.ConnectionFailure;
import io.leme.gateway.history.store.MetricsPage;
import io.leme.gateway.history.store.StatusHandler;
import io.leme.gateway.history.store.StoreHealth;
import io.leme.gateway.history.store.StoreSurvey;
import io.leme.gateway.outbound.OutboundResponse;
import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.status.StatusReport.Backups;
import io.leme.launcher.terminal.status.StatusReport.GatewayHealth;
import io.leme.launcher.terminal.status.StatusReport.GatewayState;
import io.leme.launcher.terminal.status.StatusReport.Trouble;
import io.leme.machinery.codec.syntax.JsonParsers;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Asks the gateway of a kubeconfig about its cluster, and each gateway about itself.
final class GatewaySurvey {
    private static final String OF_UP = "/leme/cluster/status";

    /// From the cache, which needs no quorum.
    private static final String PUBLISHED =
            "/api/v1/namespaces/default/endpoints/kubernetes?resourceVersion=0";

    private static final int MAX_GATEWAYS = 32;
    private static final long QUEUE_MILLIS = 700;

    private final ClusterConnection api;
    private final Map<String, CompletableFuture<?>> lastCalls = new TreeMap<>();
    private final CompletableFuture<GatewayHealth> selected;
    private final CompletableFuture<OutboundResponse<String>> ofUp;
    private final Optional<JsonNode> up;
    private final List<CompletableFuture<GatewayHealth>> listed = new ArrayList<>();

    /// Waits for the list of gateways, but not for their answers.
    GatewaySurvey(ClusterConnection api) {
        this.api = api;
        this.selected = health(api.server(), "");
        this.ofUp = get(api.server(), OF_UP);
        var published = get(api.server(), PUBLISHED);
        this.up = document(ofUp);
        Map<String, String> machines = new TreeMap<>();
        if (up.isPresent()) {
            up.get()
                    .path("machines")
                    .forEach(each ->
                            machines.put(
                                    each.path("gateway").asText(), each.path("name").asText()));
        } else {
            document(published)
                    .map(GatewaySurvey::urls)
                    .filter(urls -> urls.size() > 1)
                    .ifPresent(urls -> urls.forEach(url -> machines.put(url, "")));
        }
        // The credentials go only to servers that the kubeconfig's CA vouches for.
        machines.entrySet().stream()
                .filter(each -> each.getKey().startsWith("https://"))
                .limit(MAX_GATEWAYS)
                .forEach(each -> listed.add(health(each.getKey(), each.getValue())));
    }

    private static List<String> urls(JsonNode endpoints) {
        int port = endpoints.at("/subsets/0/ports/0/port").asInt();
        return endpoints.findValuesAsText("ip").stream()
                .map(ip -> "https://" + (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + port)
                .toList();
    }

    ClusterSetup setup() {
        return up.map(each ->
                        ClusterSetup.ofUp(
                                each.path("local").asBoolean(), !each.path("machines").isEmpty()))
                .orElse(ClusterSetup.SEPARATE);
    }

    StatusReport reportWith(List<StoreHealth> stores) {
        return new StatusReport(stores, gateways(), backups(), problems());
    }

    /// Those that `leme up` has found itself.
    private List<Trouble> problems() {
        return up.stream()
                .flatMap(each -> each.path("problems").valueStream())
                .map(each ->
                        new Trouble(
                                each.path("problem").asText(),
                                each.path("remedy").asText(),
                                each.path("alert").asText()))
                .toList();
    }

    private @Nullable Backups backups() {
        long millis = up.map(each -> each.at("/backup/epochMillis").asLong(-1)).orElse(-1L);
        // Release 0.6 does not tell.
        boolean hasKeys =
                up.filter(each -> each.path("archiveHasKeys").asBoolean(true)).isPresent();
        return millis < 0 ? null : new Backups(millis / 1000, hasKeys);
    }

    /// The selected one is left out if a listed one is as ready, because it is then another name or
    /// a load balancer.
    private List<GatewayHealth> gateways() {
        List<GatewayHealth> all =
                new ArrayList<>(listed.stream().map(CompletableFuture::join).toList());
        GatewayHealth own = selected.join();
        if (all.stream()
                .noneMatch(each ->
                        each.selected()
                                || (each.state() == own.state()
                                        && own.state() != GatewayState.UNREACHABLE))) {
            all.addFirst(own);
        }
        return all;
    }

    /// Has the gateway begin a survey of its stores, which takes longer than all other requests.
    static CompletableFuture<OutboundResponse<String>> askForStores(ClusterConnection api) {
        return api.probe(
                api.server(),
                new ApiPath(StatusHandler.PATH),
                StoreSurvey.PATIENCE.multipliedBy(4),
                MetricsPage.MAX_BYTES);
    }

    /// The result of [#askForStores]; empty if the gateway is too unwell to make one.
    ///
    /// @throws TerminalFailure if it refuses the user, or has no such survey
    Optional<JsonNode> stores(CompletableFuture<OutboundResponse<String>> survey) {
        requireRights(code(ofUp));
        if (code(ofUp) == 0 && selected.join().state() != GatewayState.READY) {
            return Optional.empty();
        }
        requireRights(code(survey));
        Optional<JsonNode> stores = document(survey).map(each -> each.get("stores"));
        if (stores.isEmpty() && selected.join().state() == GatewayState.READY) {
            throw new TerminalFailure(
                    api.server()
                            + " does not report on its store: "
                            + (code(survey) == HttpURLConnection.HTTP_NOT_FOUND
                                    ? "it is not Leme, or an older release"
                                    : failure(survey)),
                    "Ask the store itself with --data-dir or --endpoints.");
        }
        return stores;
    }

    private void requireRights(int code) {
        if (code == HttpURLConnection.HTTP_UNAUTHORIZED) {
            throw new TerminalFailure(
                    api.server() + " does not accept the credentials of the kubeconfig");
        }
        if (code == HttpURLConnection.HTTP_FORBIDDEN) {
            throw new TerminalFailure(
                    "you may not read the status of " + api.server(),
                    "You need a ClusterRole that may get the nonResourceURLs %s, %s and /metrics."
                            .formatted(StatusHandler.PATH, OF_UP));
        }
    }

    private CompletableFuture<GatewayHealth> health(String url, String machine) {
        var ready = get(url, "/readyz");
        var metrics =
                get(
                        url,
                        "/metrics?name%5B%5D="
                                + MetricsPage.EXPIRIES
                                + "&name%5B%5D="
                                + MetricsPage.INDEXED);
        return CompletableFuture.allOf(ready, metrics)
                .handle((_, _) -> {
                    boolean isReady = body(ready).isPresent();
                    GatewayState otherwise =
                            code(ready) == 0 && code(metrics) == 0
                                    ? GatewayState.UNREACHABLE
                                    : GatewayState.UNREADY;
                    var page = new MetricsPage(body(metrics).orElse(""));
                    Map<String, Double> indexing = page.byLabel(MetricsPage.INDEXED);
                    indexing.values().removeIf(part -> part >= 1);
                    return new GatewayHealth(
                            url,
                            machine,
                            url.equals(api.server()),
                            isReady ? GatewayState.READY : otherwise,
                            isReady ? "" : failure(ready),
                            page.firstExpiry(),
                            indexing);
                });
    }

    /// Waits a little for the previous request to this server, and so usually takes over its
    /// connection. In a new JVM, a handshake takes longer than a request.
    private CompletableFuture<OutboundResponse<String>> get(String url, String path) {
        var turn = lastCalls.getOrDefault(url, CompletableFuture.allOf()).handle((_, _) -> true);
        turn = turn.completeOnTimeout(false, QUEUE_MILLIS, TimeUnit.MILLISECONDS);
        var target = new ApiPath(path);
        var call =
                turn.thenCompose(
                        _ -> api.probe(url, target, StoreSurvey.PATIENCE, MetricsPage.MAX_BYTES));
        lastCalls.put(url, call);
        return call;
    }

    /// Names the first check of `/readyz` that has failed, if there is one.
    private static String failure(CompletableFuture<OutboundResponse<String>> call) {
        try {
            Matcher check = Pattern.compile("\\[-](\\S+)").matcher(call.join().body());
            return check.find()
                    ? "the check '" + check.group(1) + "' fails"
                    : "it answers with status " + code(call);
        } catch (CompletionException failed) {
            return ConnectionFailure.describe(failed);
        }
    }

    /// 0 without an answer.
    private static int code(CompletableFuture<OutboundResponse<String>> call) {
        return call.thenApply(OutboundResponse::status).exceptionally(_ -> 0).join();
    }

    private static Optional<String> body(CompletableFuture<OutboundResponse<String>> call) {
        return code(call) == HttpURLConnection.HTTP_OK
                ? Optional.of(call.join().body())
                : Optional.empty();
    }

    /// Avoids Jackson's mapper, whose start takes 12 ms.
    private static Optional<JsonNode> document(CompletableFuture<OutboundResponse<String>> call) {
        byte[] text = body(call).orElse("null").getBytes(StandardCharsets.UTF_8);
        try {
            return Optional.of(new JsonParsers().read(text, Set.of()).tree())
                    .filter(JsonNode::isObject);
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}

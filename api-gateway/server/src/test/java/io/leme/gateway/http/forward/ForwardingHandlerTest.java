package io.leme.gateway.http.forward;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.controller.NamespaceController;
import io.leme.gateway.controller.NamespaceControllerSettings;
import io.leme.gateway.http.GetRequests;
import io.leme.gateway.http.openapi.OpenApiDocuments;
import io.leme.gateway.http.openapi.OpenApiV2Handler;
import io.leme.gateway.http.openapi.OpenApiV3Handler;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.telemetry.StateMetrics;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.option.ListOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Requests to an aggregated API server, and what the gateway learns from it.
class ForwardingHandlerTest extends AggregatedServerFixture {
    @Test
    void requestsReachTheServerInTheNameOfTheCaller() throws Exception {
        register("a.example");
        assertEventually(() -> assertThat(condition()).startsWith("False ServiceNotFound"));
        assertThat(send("GET", "")).isEqualTo("503 service unavailable\n");
        assertThat(send("/apis/a.example/v1//boats", "GET", "")).startsWith("503");

        createService();
        assertEventually(() -> assertThat(condition()).isEqualTo("True Passed all checks passed"));
        assertThat(send("POST", "x"))
                .isEqualTo("201 POST a=b+c [jane][staff, system:authenticated]null x");
        assertThat(found).hasSize(1);
        assertThat(found.getFirst().definition().subresource("status")).isPresent();

        assertThat(send("/apis/a.example/v1/moved", "GET", "")).startsWith("502 the backend");

        var _ = GatewayWrites.delete(apis, name("", "v1.a.example"));
        assertEventually(() -> assertThat(send("GET", "")).isEqualTo("200 own"));
    }

    @Test
    void aSimulatedPodIsAvailableWithoutResourcesUnlessTheSimulationIsStrict() throws Exception {
        Set<String> notices = ConcurrentHashMap.newKeySet();
        simulated = Optional.of(simulatedPod(false, notices::add));
        awaitAvailable();

        assertThat(condition()).startsWith("True Simulated").contains("--strict-simulation");
        assertThat(notices).singleElement().asString().startsWith("APIService v1.a.example: only");
        assertThat(found).isEmpty();
        assertThat(send("/apis/a.example/v1", "GET", ""))
                .startsWith("200")
                .endsWith("\"resources\":[]}");
        assertThatThrownBy(() -> send("GET", "")).hasMessageContaining("could not find");

        simulated = Optional.of(simulatedPod(true, notices::add));
        assertEventually(() -> assertThat(condition()).startsWith("False FailedDiscoveryCheck"));
    }

    private static ServiceBackend simulatedPod(boolean strict, Consumer<String> notices) {
        return new ServiceBackend.SimulatedPod(
                name("default", "p"), strict, call -> call.review(), notices);
    }

    @Test
    void anApiServiceThatNoWatchHasReportedIsNotAbsent() throws Exception {
        informer.close();
        assertThat(send("GET", "")).isEqualTo("200 own");

        register("a.example");

        for (String path : List.of(BOATS, "/apis/a.example/v1")) {
            assertThatThrownBy(() -> send(path, "GET", ""))
                    .hasMessage("v1.a.example is not served yet");
        }
    }

    @Test
    void theStatusOfOneServerIsNotWrittenForItsSuccessor() {
        informer.close();
        register("a.example");
        ObjectNode earlier = apis.get(name("", "v1.a.example"), "").copy();
        earlier.withObject("/spec/service").put("name", "earlier");

        servers.put("v1.a.example", earlier);

        assertEventually(() -> assertThat(statusEdits).hasPositiveValue());
        assertThat(condition()).isBlank();
    }

    @Test
    void groupsOfTheGatewayAreNotForwarded() throws Exception {
        register("apps");
        assertEventually(
                () -> assertThat(servers.find(new GroupVersion("apps", "v1"))).isPresent());
        assertThat(send("/apis/apps/v1/deployments", "GET", "")).isEqualTo("200 own");
    }

    @Test
    void checksOutliveAFailureOfTheStoreAndRefuseAHugeResourceList() throws Exception {
        resourceList = LIST + " ".repeat(1 << 20);
        storeFailsOnce.set(true);
        createService();
        register("a.example");

        assertEventually(() ->
                assertThat(condition())
                        .startsWith("False FailedDiscoveryCheck")
                        .contains("1048576"));
        assertThat(found).isEmpty();
    }

    @Test
    void theOpenApiDocumentsHaveTheKindsOfTheServer() throws Exception {
        String shared = "io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup";
        String document =
                """
                {'paths': {'/apis/a.example/v1/boats': {'get': {'$ref': '#/definitions/Boat'}}},
                 'definitions': {'Boat': {'$ref': '#/definitions/%s'}, '%s': {'type': 'string'}}}
                """
                        .formatted(shared, shared);
        server.createContext("/openapi/v2", each -> answer(each, 200, document));
        awaitAvailable();
        var remote = new ResourceCatalog(found);
        var documents = new OpenApiDocuments(new KindSchemas(schemas), "v1");

        ObjectNode merged =
                GetRequests.json(new OpenApiV2Handler(remote, documents), "/openapi/v2");
        assertThat(merged.path("paths").has("/apis/a.example/v1/boats")).isTrue();
        assertThat(merged.path("definitions").has("Boat")).isTrue();
        assertThat(merged.path("definitions").path(shared).path("type").asText())
                .isEqualTo("object");
        ObjectNode index =
                GetRequests.json(new OpenApiV3Handler(remote, documents, null), "/openapi/v3");
        assertThat(index.findValuesAsText("serverRelativeURL"))
                .contains("/openapi/v3/apis/a.example/v1");
    }

    @ParameterizedTest
    @CsvSource({"deletecollection, 0", "watch, 0", "deletecollection, 1"})
    void aDeletedNamespaceIsEmptiedOnTheServer(String verb, int failures) throws Exception {
        String boats = "/apis/a.example/v1/namespaces/port/boats";
        List<String> deleted = new CopyOnWriteArrayList<>();
        var requests = new AtomicInteger();
        server.createContext(
                boats,
                each -> {
                    boolean fails = requests.getAndIncrement() < failures;
                    if (!fails && each.getRequestMethod().equals("DELETE")) {
                        deleted.add(each.getRequestURI().toString());
                    }
                    answer(
                            each,
                            fails ? 500 : 200,
                            deleted.isEmpty()
                                    ? "{'items':[{'metadata':{'name':'one','uid':'u'}}]}"
                                    : "{}");
                });
        resourceList = LIST.replace("'list'", "'list','delete','" + verb + "'");
        awaitAvailable();
        var all = new ResourceCatalog(List.of(namespaces, resource("", "pods"), found.getFirst()));
        ApiObject port = createIn(namespaces, "", "{'metadata':{'name':'port'}}");
        var _ = GatewayWrites.delete(namespaces, port.name());

        var settings =
                new NamespaceControllerSettings(
                        true, false, Optional.empty(), servers::servesNothing, _ -> _ -> false);
        try (var _ = NamespaceController.start(() -> all, settings, Duration.ZERO, () -> NOW)) {
            assertEventually(() ->
                    assertThat(names(namespaces.list("", ListOptions.ALL))).doesNotContain("port"));
        }
        assertThat(deleted).containsExactly(boats + "/one?propagationPolicy=Background&uid=u");
    }

    @Test
    void theResourcesOfAChangedApiServiceStayUntilItsServerAnswers() {
        awaitAvailable();
        ObjectNode moved = apis.get(name("", "v1.a.example"), "").copy();
        moved.withObject("/spec/service").put("name", "missing");

        GatewayWrites.update(apis, name("", "v1.a.example"), "", moved);

        assertEventually(() -> assertThat(condition()).startsWith("False ServiceNotFound"));
        assertThat(servers.states())
                .containsExactly(
                        new StateMetrics.ApiService(
                                "v1.a.example", false, Map.of("ServiceNotFound", 1L)));
        assertThat(found).hasSize(1);
        assertRefused(
                503,
                "v1.a.example: the server has not been reached yet",
                () -> found.getFirst().list("default", ListOptions.ALL));
    }
}

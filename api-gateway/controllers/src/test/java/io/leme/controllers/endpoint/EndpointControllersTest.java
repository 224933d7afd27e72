package io.leme.controllers.endpoint;

import static io.leme.machinery.apiclient.ApiKind.ENDPOINTS;
import static io.leme.machinery.apiclient.ApiKind.ENDPOINT_SLICE;
import static io.leme.machinery.apiclient.ApiKind.NODE;
import static io.leme.machinery.apiclient.ApiKind.POD;
import static io.leme.machinery.apiclient.ApiKind.SERVICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EndpointControllersTest extends ClusterFixture {
    private static final String SELECTING = "selector: {app: web}, ports: [{port: 80}]";
    private static final String HAND_WRITTEN =
            """
            metadata: {name: web, labels: {a: b}, annotations: {c: d}}
            subsets:
            - addresses: [{ip: 10.1.0.1, hostname: one}, {ip: 'fd00::1'}]
              notReadyAddresses: [{ip: 10.1.0.2}]
              ports: [{port: 5432}]
            """;

    private final List<String> writes = new CopyOnWriteArrayList<>();
    private ControllerContext running;

    @BeforeEach
    void start() {
        create(NODE, "metadata: {name: n, labels: {topology.kubernetes.io/zone: z}}");
        running = run(EndpointControllersTest::register);
        intercept(request ->
                writes.add(request.getClass().getSimpleName() + " " + request.kind().kind()));
    }

    private static void register(ControllerContext context) {
        EndpointSliceController.register(context);
        EndpointsController.register(context);
        EndpointMirroringController.register(context);
    }

    @Test
    void aServiceWithoutBackendsHasOneEmptySliceThatItsFirstPodFills() {
        KubeObject service = service(SELECTING);
        KubeObject empty = slice();
        assertThat(empty.isControlledBy(service)).isTrue();
        assertThat(empty.tree().path("endpoints")).isEmpty();

        pod(1, "");

        assertThat(slice().uid()).isEqualTo(empty.uid());
        assertThat(slice().tree().at("/ports/0"))
                .isEqualTo(yaml("{name: '', port: 80, protocol: TCP}"));
        assertThat(slice().tree().at("/endpoints/0"))
                .isEqualTo(
                        yaml(
                                """
                                addresses: [10.0.0.1]
                                conditions: {ready: true, serving: true, terminating: false}
                                nodeName: n
                                zone: z
                                targetRef: {kind: Pod, namespace: default, name: p1, uid: '%s'}
                                """
                                        .formatted(get(POD, "p1").uid())));
        assertThat(slice().meta().labels())
                .containsEntry("tier", "front")
                .containsEntry("kubernetes.io/service-name", "web");
        assertThat(addresses("addresses")).containsExactly("10.0.0.1");
    }

    @Test
    void endpointsFollowAPodThatFailsItsProbeTerminatesAndEnds() {
        service(SELECTING);
        pod(1, "");

        setReady("p1", false);
        assertThat(conditions()).isEqualTo("ready=false serving=false terminating=false");
        assertThat(addresses("notReadyAddresses")).containsExactly("10.0.0.1");

        setReady("p1", true);
        delete(POD, "p1");
        assertThat(conditions()).isEqualTo("ready=false serving=true terminating=true");
        assertThat(subsets()).isEmpty();

        patchStatus(POD, "p1", "phase: Succeeded");
        assertThat(slice().tree().path("endpoints")).isEmpty();
    }

    @Test
    void aHeadlessServicePublishesTheHostnamesOfPodsThatAreNotReady() {
        service("selector: {app: web}, clusterIP: None, publishNotReadyAddresses: true");
        pod(1, "hostname: h, subdomain: web");

        setReady("p1", false);

        assertThat(conditions()).isEqualTo("ready=true serving=false terminating=false");
        assertThat(slice().tree().at("/endpoints/0/hostname").asText()).isEqualTo("h");
        assertThat(slice().label("service.kubernetes.io/headless")).isEmpty();
        assertThat(subsets().at("/0/addresses/0/hostname").asText()).isEqualTo("h");
    }

    @Test
    void podsWithDifferentNumbersForANamedPortAreListedApart() {
        service("selector: {app: web}, ports: [{port: 80, targetPort: http}]");
        pod(1, "containers: [{name: c, image: i, ports: [{name: http, containerPort: 81}]}]");
        pod(
                2,
                "initContainers: [{name: s, image: i, restartPolicy: Always,"
                        + " ports: [{name: http, containerPort: 82}]}]");
        pod(3, "");

        assertThat(list(ENDPOINT_SLICE))
                .map(slice -> slice.tree().at("/ports/0/port").asText("none"))
                .containsExactlyInAnyOrder("81", "82", "none");
        assertThat(subsets().findValuesAsText("port")).containsExactly("81", "82");
    }

    @Test
    void aPodLeavesWhenItsLabelsChangeOrItsNodeIsDeleted() {
        service(SELECTING);
        pod(1, "");
        pod(2, "");

        patch(POD, "p1", "metadata: {labels: {app: other}}");
        assertThat(slice().tree().path("endpoints")).hasSize(1);
        assertThat(addresses("addresses")).containsExactly("10.0.0.2");

        delete(NODE, "n");
        assertThat(slice().tree().path("endpoints")).isEmpty();
    }

    @Test
    void aServiceListsOnlyAddressesOfItsFamily() {
        service(SELECTING);
        pod(1, "");

        patchStatus(POD, "p1", "{podIP: 'fd00::1', podIPs: null}");

        assertThat(slice().tree().path("endpoints")).isEmpty();
        assertThat(subsets()).isEmpty();
    }

    @Test
    void aTrafficDistributionGivesHints() {
        service(SELECTING + ", trafficDistribution: PreferSameNode");
        pod(1, "");

        patch(NODE, "n", "metadata: {labels: {topology.kubernetes.io/zone: other}}");

        assertThat(slice().tree().at("/endpoints/0/hints"))
                .isEqualTo(yaml("{forZones: [{name: other}], forNodes: [{name: n}]}"));
    }

    @Test
    void aLargeServiceIsSplitAndAChangeWritesOneSliceAndARestartNothing() {
        IntStream.rangeClosed(1, 101).forEach(i -> pod(i, ""));
        service(SELECTING);
        advanceSeconds(1);
        assertThat(list(ENDPOINT_SLICE))
                .map(slice -> slice.tree().path("endpoints").size())
                .containsExactlyInAnyOrder(100, 1);

        writes.clear();
        setReady("p1", false);
        setReady("p10", false);
        advanceSeconds(1);
        assertThat(writes).containsExactlyInAnyOrder("Update EndpointSlice", "Update Endpoints");

        writes.clear();
        running.close();
        run(EndpointControllersTest::register);
        assertThat(writes).isEmpty();
    }

    @Test
    void aTriggerTimeOfKubernetesIsRemoved() {
        service(SELECTING);
        String stale = "metadata: {annotations: {%s: old}}".formatted(SliceWriter.TRIGGER_TIME);

        patch(ENDPOINTS, "web", stale);
        patch(ENDPOINT_SLICE, slice().name(), stale);

        assertThat(get(ENDPOINTS, "web").meta().annotations()).isEmpty();
        assertThat(slice().meta().annotations()).isEmpty();
    }

    @Test
    void whatIsDeletedOrRefusedIsWrittenAgain() {
        service(SELECTING);
        pod(1, "");
        failRequests("down", request -> !request.kind().equals(ApiKind.EVENT));
        delete(ENDPOINT_SLICE, slice().name());
        delete(ENDPOINTS, "web");
        assertThat(events("web"))
                .map(event -> event.substring(0, event.indexOf(':')))
                .containsExactlyInAnyOrder(
                        "FailedToUpdateEndpointSlices", "FailedToCreateEndpoint");

        intercept(_ -> {});
        advanceSeconds(1);

        assertThat(slice().tree().path("endpoints")).hasSize(1);
        assertThat(addresses("addresses")).hasSize(1);
    }

    @Test
    void theEndpointsOfAServiceThatWasDeletedMeanwhileAreDeletedAtAStart() {
        service(SELECTING);
        running.close();
        delete(SERVICE, "web");

        run(EndpointControllersTest::register);

        assertThat(find(ENDPOINTS, "web")).isEmpty();
    }

    @Test
    void handWrittenEndpointsAreMirroredWhileTheirServiceExists() {
        KubeObject source = create(ENDPOINTS, HAND_WRITTEN);
        assertThat(list(ENDPOINT_SLICE)).isEmpty();

        service("ports: [{port: 5432}]");
        assertThat(writes).containsExactly("Create EndpointSlice", "Create EndpointSlice");
        assertThat(list(ENDPOINT_SLICE))
                .allMatch(slice -> slice.isControlledBy(source) && "b".equals(slice.label("a")))
                .allMatch(slice -> slice.annotation("c").isPresent())
                .flatMap(slice -> SliceContent.of(slice).endpoints())
                .containsExactlyInAnyOrder(
                        yaml("{addresses: [10.1.0.1], hostname: one, conditions: {ready: true}}"),
                        yaml("{addresses: [10.1.0.2], conditions: {ready: false}}"),
                        yaml("{addresses: ['fd00::1'], conditions: {ready: true}}"));

        delete(SERVICE, "web");
        assertThat(list(ENDPOINT_SLICE)).isEmpty();
        assertThat(find(ENDPOINTS, "web")).isEmpty();
    }

    @Test
    void endpointsThatOptOutLikeThoseOfTheApiServerAreLeftAlone() {
        create(
                ENDPOINTS,
                HAND_WRITTEN.replace("a: b", "endpointslice.kubernetes.io/skip-mirror: 'true'"));

        service("ports: [{port: 5432}]");

        assertThat(writes).isEmpty();
    }

    @Test
    void editedEndpointsThatAreRestoredBeforeTheirServiceStay() {
        create(
                ENDPOINTS,
                HAND_WRITTEN.replace(
                        "a: b", "endpoints.kubernetes.io/managed-by: endpoint-controller"));

        assertThat(find(ENDPOINTS, "web")).isPresent();
    }

    @Test
    void endpointsStayIfTheServerHasTheirServiceAgain() {
        create(ENDPOINTS, HAND_WRITTEN);
        ObjectNode again =
                SERVICE.newObject("default", "web")
                        .set("spec", service("ports: [{port: 5432}]").spec());
        intercept(request -> {
            if (request instanceof ApiRequest.Get && request.kind().equals(SERVICE)) {
                admin.createIfAbsent(SERVICE, again);
            }
        });

        delete(SERVICE, "web");

        assertThat(find(ENDPOINTS, "web")).isPresent();
    }

    private KubeObject service(String spec) {
        return create(
                SERVICE, "{metadata: {name: web, labels: {tier: front}}, spec: {" + spec + "}}");
    }

    /// A ready pod `pN` with the address `10.0.0.N`.
    private void pod(int number, String fields) {
        JsonNode spec =
                yaml("{nodeName: n, containers: [{name: c, image: i}]}")
                        .setAll(yaml("{" + fields + "}"));
        create(
                POD,
                "{metadata: {name: p%d, labels: {app: web}}, spec: %s}".formatted(number, spec));
        patchStatus(
                POD,
                "p" + number,
                "{podIP: 10.0.0.%d, conditions: [{type: Ready, status: 'True'}]}"
                        .formatted(number));
    }

    private KubeObject slice() {
        assertThat(list(ENDPOINT_SLICE)).hasSize(1);
        return list(ENDPOINT_SLICE).getFirst();
    }

    private String conditions() {
        return slice().tree()
                .at("/endpoints/0/conditions")
                .propertyStream()
                .map(Object::toString)
                .collect(Collectors.joining(" "));
    }

    private JsonNode subsets() {
        return get(ENDPOINTS, "web").tree().path("subsets");
    }

    private List<String> addresses(String field) {
        return subsets().path(0).path(field).findValuesAsText("ip");
    }
}

package io.leme.controllers.scheduler.device;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.config.GatewayFacilities;
import io.leme.controllers.device.DeviceTaintEvictionController;
import io.leme.controllers.device.ResourceClaimController;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.scheduler.Scheduler;
import io.leme.gateway.cel.DeviceSelectors;
import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.placement.DeviceClaims;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/// The scheduler and the claim controller, the nodes `a` and `b`, and the class `gpu`.
abstract class DeviceFixture extends ClusterFixture {
    static final ApiKind CLASS = ApiKind.v1(DeviceClaims.GROUP, "DeviceClass", "deviceclasses");
    static final ApiKind TEMPLATE =
            ApiKind.v1(DeviceClaims.GROUP, "ResourceClaimTemplate", "resourceclaimtemplates");
    static final ApiKind CLAIM = DeviceClaims.CLAIM;
    static final ApiKind SLICE = DeviceClaims.SLICE;
    static final String ONE = "requests: [{name: r, exactly: {deviceClassName: gpu}}]";
    private static final DeviceSelectors SELECTORS = new DeviceSelectors(() -> 0);

    private ControllerContext running;

    @BeforeEach
    final void prepare() {
        for (String node : List.of("a", "b")) {
            create(
                    ApiKind.NODE,
                    """
                    metadata: {name: %s, labels: {rack: %1$s}}
                    status: {capacity: {pods: 99}, allocatable: {pods: 99}}
                    """
                            .formatted(node));
        }
        create(CLASS, "{metadata: {name: gpu}, spec: {}}");
        start();
    }

    final void start() {
        var gateway =
                new GatewayFacilities(Features.STANDARD, AggregatedApis.NONE, SELECTORS::matches);
        running =
                run(
                        gateway,
                        context -> {
                            Scheduler.register(context);
                            ResourceClaimController.register(context);
                            DeviceTaintEvictionController.register(context);
                        });
    }

    final void stop() {
        running.close();
    }

    /// A pool of one slice, with the name of its node.
    final void devices(String node, String devices) {
        slice(
                node,
                "nodeName: %s, pool: {name: %1$s, resourceSliceCount: 1}, devices: [%s]"
                        .formatted(node, devices));
    }

    final void slice(String name, String fields) {
        create(SLICE, "{metadata: {name: %s}, spec: {driver: gpu.io, %s}}".formatted(name, fields));
    }

    final void claim(String name, String devices) {
        create(CLAIM, "{metadata: {name: %s}, spec: {devices: {%s}}}".formatted(name, devices));
    }

    /// A pod with a new claim of the same name.
    final void podWith(String name, String devices) {
        claim(name, devices);
        pod(name, "resourceClaimName: " + name);
    }

    final void pod(String name, String source) {
        create(
                ApiKind.POD,
                """
                metadata: {name: %s}
                spec: {containers: [{name: c, image: i}], resourceClaims: [{name: gpu, %s}]}
                """
                        .formatted(name, source));
    }

    final String nodeOf(String pod) {
        return get(ApiKind.POD, pod).asPod().nodeName();
    }

    final String whyPending(String pod) {
        return get(ApiKind.POD, pod).condition("PodScheduled").message();
    }

    final JsonNode allocation(String claim) {
        return get(CLAIM, claim).status().path("allocation");
    }

    /// As `REQUEST=DEVICE`.
    final List<String> devicesOf(String claim) {
        return DeviceClaims.results(allocation(claim))
                .valueStream()
                .map(each -> each.path("request").asText() + "=" + each.path("device").asText())
                .toList();
    }
}

package io.leme.controllers.scheduler.device;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.placement.DeviceClaims;
import io.leme.machinery.placement.DeviceId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The informers of all kinds that decide which devices a claim can get.
///
/// @param rules empty if the release has no DeviceTaintRules
record DeviceObjects(Informer claims, Informer classes, Informer slices, Optional<Informer> rules) {
    private static final ApiKind CLASS =
            ApiKind.v1(DeviceClaims.GROUP, "DeviceClass", "deviceclasses");

    private static final ObjectIndex BY_DEVICE =
            new ObjectIndex(claim ->
                    exclusive(claim.status().path("allocation")).map(DeviceId::toString).toList());

    /// Starts the informers; empty if the API does not serve their group.
    static Optional<DeviceObjects> follow(
            ControllerContext context, ApiClient client, DynamicResources.Listener listener) {
        if (client.discover(CLASS).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new DeviceObjects(
                        context.follow(
                                DeviceClaims.CLAIM, change -> claimChanged(change, listener)),
                        context.follow(CLASS, _ -> listener.changed(Obstacle.DEVICE_CLASSES)),
                        context.follow(DeviceClaims.SLICE, _ -> listener.changed(Obstacle.DEVICES)),
                        client.discover(DeviceClaims.TAINT_RULE)
                                .map(kind ->
                                        context.follow(
                                                kind, _ -> listener.changed(Obstacle.DEVICES)))));
    }

    private static void claimChanged(InformerEvent change, DynamicResources.Listener listener) {
        KubeObject claim = change.object();
        boolean deleted = change instanceof InformerEvent.Deleted;
        boolean freed =
                change.anyState(DeviceClaims::isAllocated)
                        && (deleted || !DeviceClaims.isAllocated(claim));
        if (freed || (deleted && ExtendedResources.isClaimOfScheduler(claim))) {
            listener.changed(Obstacle.DEVICES);
        }
        listener.claimChanged(claim.key());
    }

    /// The devices that an allocation takes from others, which those with admin access are not.
    static Stream<DeviceId> exclusive(JsonNode allocation) {
        return DeviceClaims.results(allocation)
                .valueStream()
                .filter(result -> !result.path("adminAccess").asBoolean())
                .map(DeviceId::of);
    }

    static boolean isAllocated(Informer claims, DeviceId device) {
        return !claims.indexed(BY_DEVICE, device.toString()).isEmpty();
    }

    /// @param node empty for the slices that are not those of one node
    List<KubeObject> slicesOn(String node) {
        return slices.indexed(ObjectIndex.NODE_NAME, node);
    }

    List<KubeObject> slicesOf(String pool) {
        return slices.indexed(ObjectIndex.DEVICE_POOL, pool);
    }

    List<KubeObject> taintRules() {
        return rules.map(Informer::all).orElse(List.of());
    }
}

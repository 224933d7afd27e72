package io.leme.controllers.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.controllers.informer.StatusEdits;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.placement.DeviceClaims;
import io.leme.machinery.placement.DeviceId;
import io.leme.machinery.placement.DeviceTaint;
import io.leme.machinery.view.Condition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Deletes the pods of a claim when one of its devices has a taint with the effect `NoExecute` that
/// the claim does not tolerate, or no longer.
///
/// Threads: any.
final class DeviceTaintEviction {
    private static final String NAME = "device-taint-eviction-controller";

    private static final ObjectIndex CLAIMS_BY_POOL =
            new ObjectIndex(claim ->
                    results(claim).map(each -> DeviceId.of(each).poolId()).distinct().toList());

    /// Bounds `tolerationSeconds`, so that its end is an instant.
    private static final long MAX_SECONDS = Integer.MAX_VALUE;

    private final ControllerContext context;
    private final Controller controller;
    private final ApiClient client;
    private final EventRecorder events;
    private final Informer pods;
    private final Informer slices;
    private final Optional<Informer> rules;

    DeviceTaintEviction(ControllerContext context, Controller controller) {
        this.context = context;
        this.controller = controller;
        this.client = context.clientOf(NAME);
        this.events = context.events(client, NAME);
        this.pods = context.informer(ApiKind.POD);
        Informer claims = context.informer(DeviceClaims.CLAIM);
        this.slices =
                context.follow(
                        DeviceClaims.SLICE,
                        change ->
                                controller.enqueueAll(
                                        claims.indexed(
                                                CLAIMS_BY_POOL, DeviceId.poolOf(change.object()))));
        this.rules =
                client.discover(DeviceClaims.TAINT_RULE)
                        .map(kind ->
                                context.follow(kind, _ -> controller.enqueueAll(claims.all())));
    }

    void sync(KubeObject claim) {
        Optional<Instant> due =
                results(claim).flatMap(this::evictionTimes).min(Comparator.naturalOrder());
        if (due.isEmpty() || !controller.dueOrRequeue(claim.key(), due.get())) {
            return;
        }
        for (JsonNode consumer : DeviceClaims.consumers(claim)) {
            pods.get(claim.namespace(), consumer.path("name").asText())
                    .filter(pod -> DeviceClaims.isReservedFor(claim, pod))
                    .filter(pod -> pod.asPod().isScheduled() && pod.asPod().isActive())
                    .ifPresent(this::evict);
        }
    }

    private static Stream<JsonNode> results(KubeObject claim) {
        return DeviceClaims.results(claim.status().path("allocation")).valueStream();
    }

    private Stream<Instant> evictionTimes(JsonNode result) {
        DeviceId id = DeviceId.of(result);
        List<KubeObject> pool = slices.indexed(ObjectIndex.DEVICE_POOL, id.poolId());

        JsonNode device =
                DeviceClaims.newestOfPool(pool).stream()
                        .flatMap(slice -> slice.spec().path("devices").valueStream())
                        .filter(each -> each.path("name").asText().equals(id.device()))
                        .findFirst()
                        .orElseGet(JsonNodeFactory.instance::objectNode);
        return DeviceTaint.of(id, device, rules.map(Informer::all).orElse(List.of()))
                .filter(DeviceTaint::evicts)
                .flatMap(taint -> evictionTime(taint, result.path("tolerations")).stream());
    }

    /// Empty if the taint is tolerated for ever.
    private Optional<Instant> evictionTime(DeviceTaint taint, JsonNode tolerations) {
        List<JsonNode> matching = tolerations.valueStream().filter(taint::isToleratedBy).toList();
        if (matching.stream().anyMatch(each -> !each.has("tolerationSeconds"))) {
            return Optional.empty();
        }
        long seconds =
                matching.stream()
                        .mapToLong(each -> each.path("tolerationSeconds").asLong())
                        .min()
                        .orElse(0);
        Instant added = ApiFields.time(taint.json().path("timeAdded")).orElseGet(context::now);
        return Optional.of(added.plusSeconds(Math.clamp(seconds, 0, MAX_SECONDS)));
    }

    private void evict(KubeObject pod) {
        ObjectNode condition =
                Condition.of(
                        StatusEdits.DISRUPTION_TARGET,
                        true,
                        "DeletionByDeviceTaintManager",
                        "Device Taint manager: deleting due to NoExecute taint");
        ObjectNode patch = StatusEdits.conditionPatch(condition, context.now());
        if (client.patchIfPresent(pod, "status", patch).isPresent() && client.delete(pod)) {
            events.normal(pod, "DeviceTaintManagerEviction", "Marking for deletion");
        }
    }
}

package io.leme.controllers.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.controllers.informer.StatusEdits;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.placement.DeviceClaims;
import io.leme.machinery.placement.DeviceId;
import io.leme.machinery.placement.DeviceTaint;
import io.leme.machinery.view.Condition;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Deletes the pods of a claim when one of its devices has a taint with the effect `NoExecute` that
/// the claim does not tolerate, or no longer. A toleration counts from the first sight of the
/// taint, because another machine's clock wrote `timeAdded`. A taint that is dated ahead waits for
/// its time, as in Kubernetes.
///
/// Threads: any.
public final class DeviceTaintEvictionController extends ObjectController {
    private static final String NAME = "device-taint-eviction-controller";

    private static final ObjectIndex CLAIMS_BY_POOL =
            new ObjectIndex(claim ->
                    results(claim).map(each -> DeviceId.of(each).poolId()).distinct().toList());

    /// Bounds `tolerationSeconds`, so that its end does not overflow.
    private static final long MAX_SECONDS = Integer.MAX_VALUE;

    private static final int WORKERS = 2;

    private final Informer claims;
    private @Nullable TaintSources sources;

    private record TaintSources(Informer slices, Optional<Informer> rules) {}

    private DeviceTaintEvictionController(ControllerContext context) {
        super(context, ApiKind.POD, WORKERS, NAME);
        this.claims = context.informer(DeviceClaims.CLAIM);
    }

    public static void register(ControllerContext context) {
        if (context.clientOf(NAME).discover(DeviceClaims.CLAIM).isPresent()) {
            var self = new DeviceTaintEvictionController(context);
            self.controller.watch(
                    self.objects, change -> !DeviceClaims.of(change.object()).isEmpty());
            context.listen(self.claims, change -> self.enqueuePodsOf(change.object()));
        }
    }

    private void enqueuePodsOf(KubeObject claim) {
        controller.enqueueAll(objects.indexed(PodClaimSync.PODS_BY_CLAIM, claim.key().path()));
    }

    private void sliceChanged(InformerEvent change) {
        claims.indexed(CLAIMS_BY_POOL, DeviceId.poolOf(change.object()))
                .forEach(this::enqueuePodsOf);
    }

    /// They are followed from the first pod on that has a device.
    private synchronized TaintSources sources() {
        if (sources == null) {
            Consumer<InformerEvent> ruleChanged = _ -> claims.all().forEach(this::enqueuePodsOf);
            sources =
                    new TaintSources(
                            context.follow(DeviceClaims.SLICE, this::sliceChanged),
                            client.discover(DeviceClaims.TAINT_RULE)
                                    .map(kind -> context.follow(kind, ruleChanged)));
        }
        return sources;
    }

    @Override
    protected void sync(KubeObject pod) {
        if (!pod.asPod().isScheduled() || !pod.asPod().isActive()) {
            return;
        }
        Optional<MonotonicTime> due =
                DeviceClaims.of(pod).stream()
                        .flatMap(key -> claims.get(key).stream())
                        .filter(claim -> DeviceClaims.isReservedFor(claim, pod))
                        .filter(claim -> claim.isControlledBy(pod) || isNamedBy(pod, claim))
                        .flatMap(DeviceTaintEvictionController::results)
                        .flatMap(result -> evictionTimes(pod, result))
                        .min(Comparator.naturalOrder());
        if (due.isPresent() && controller.dueOrRequeue(pod.key(), due.get())) {
            evict(pod);
        }
    }

    private static boolean isNamedBy(KubeObject pod, KubeObject claim) {
        JsonNode entries = pod.spec().path("resourceClaims");
        return JsonFields.find(entries, "resourceClaimName", claim.name()).isObject();
    }

    private static Stream<JsonNode> results(KubeObject claim) {
        return DeviceClaims.results(claim.status().path("allocation")).valueStream();
    }

    private Stream<MonotonicTime> evictionTimes(KubeObject pod, JsonNode result) {
        DeviceId id = DeviceId.of(result);
        List<KubeObject> pool = sources().slices().indexed(ObjectIndex.DEVICE_POOL, id.poolId());

        JsonNode device =
                DeviceClaims.newestOfPool(pool).stream()
                        .flatMap(slice -> slice.spec().path("devices").valueStream())
                        .filter(each -> each.path("name").asText().equals(id.device()))
                        .findFirst()
                        .orElseGet(JsonNodeFactory.instance::objectNode);
        return DeviceTaint.of(id, device, sources().rules().map(Informer::all).orElse(List.of()))
                .filter(DeviceTaint::evicts)
                .flatMap(taint -> evictionTime(pod, taint, result.path("tolerations")).stream());
    }

    /// Empty if the taint is tolerated for ever.
    private Optional<MonotonicTime> evictionTime(
            KubeObject pod, DeviceTaint taint, JsonNode tolerations) {
        List<JsonNode> matching = tolerations.valueStream().filter(taint::isToleratedBy).toList();
        if (matching.stream().anyMatch(each -> !each.has("tolerationSeconds"))) {
            return Optional.empty();
        }
        long seconds =
                matching.stream()
                        .mapToLong(each -> each.path("tolerationSeconds").asLong())
                        .min()
                        .orElse(0);
        MonotonicTime seen = controller.since(pod.key(), List.of(pod.uid(), taint));
        MonotonicTime start =
                ApiFields.time(taint.json().path("timeAdded"))
                        .map(added -> context.monotonic().plus(context.now().until(added)))
                        .filter(seen::isBefore)
                        .orElse(seen);
        return Optional.of(start.plus(Duration.ofSeconds(Math.clamp(seconds, 0, MAX_SECONDS))));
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

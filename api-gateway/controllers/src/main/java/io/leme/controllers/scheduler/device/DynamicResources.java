package io.leme.controllers.scheduler.device;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.filter.UnschedulableException;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.placement.DeviceClaims;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/// The scheduler's entry point for dynamic resource allocation. Its informers begin with the first
/// pod that has claims or extended resources.
///
/// Plans are written one after the other, because a plan may count on the allocation of an earlier
/// one. A pod has at most one plan, which bounds their queue.
///
/// Threads: the scheduling loop, and one writer.
public final class DynamicResources {
    private static final NamespacedName PLANS = new NamespacedName("", "plans");
    private static final int LAST_MINOR_WITH_REMARK = 36;

    private final ControllerContext context;
    private final ApiClient client;
    private final Listener listener;
    private final Controller writer;
    private final DeviceReservations reservations = new DeviceReservations();
    private final Queue<Write> plans = new ConcurrentLinkedQueue<>();
    private final Map<NamespacedName, KubeObject> givenUp = new ConcurrentHashMap<>();
    private Optional<DeviceObjects> objects = Optional.empty();

    /// Is told of the changes that may help a waiting pod, by any thread.
    public interface Listener {
        void changed(Obstacle obstacle);

        void claimChanged(NamespacedName claim);
    }

    private record Write(DevicePlan plan, Runnable written, Consumer<String> failed) {}

    public DynamicResources(ControllerContext context, ApiClient client, Listener listener) {
        this.context = context;
        this.client = client;
        this.listener = listener;
        this.writer = context.controller("scheduler-claims", 1, this::sync);
        context.onReset(this::forgetWrites);
    }

    /// Decisions from before a reset of the cluster must not reach the restored claims.
    private void forgetWrites() {
        for (Write each = plans.poll(); each != null; each = plans.poll()) {
            reservations.release(each.plan());
        }
        givenUp.clear();
    }

    /// Whether a device class may matter to the pod.
    public static boolean concerns(PendingPod pod) {
        Map<String, Long> others = pod.footprint().requests().others();
        return hasClaims(pod)
                || (!others.isEmpty()
                        && others.keySet().stream().anyMatch(name -> name.contains("/")));
    }

    private static boolean hasClaims(PendingPod pod) {
        return !pod.object().spec().path("resourceClaims").isEmpty();
    }

    /// Empty if the pod needs no devices.
    public Optional<PodDevices> of(PendingPod pod) throws UnschedulableException {
        if (!concerns(pod)) {
            return Optional.empty();
        }
        objects = objects.or(() -> DeviceObjects.follow(context, client, listener));
        if (objects.isEmpty()) {
            if (hasClaims(pod)) {
                throw new UnschedulableException(
                        Obstacle.DEVICES,
                        "pod has resource claims, and resource.k8s.io/v1 is not served");
            }
            return Optional.empty();
        }
        boolean maps = context.gateway().features().enabled(FeatureGate.DRA_EXTENDED_RESOURCE);
        ExtendedResources extended =
                ExtendedResources.of(pod, maps ? objects.get().classes().all() : new ArrayList<>());
        return hasClaims(pod) || !extended.classes().isEmpty()
                ? Optional.of(
                        new PodDevices(
                                objects.get(), reservations, context.gateway().devices(), extended))
                : Optional.empty();
    }

    /// Reserves the devices of a plan at once, and writes it later.
    ///
    /// @param failed gets the reason
    public void write(DevicePlan plan, Runnable written, Consumer<String> failed) {
        reservations.add(plan);
        plans.add(new Write(plan, written, failed));
        writer.enqueue(PLANS);
    }

    /// Gives up a claim that keeps a pod off all nodes, if there is one.
    ///
    /// @return what kube-scheduler says about that before it turns to preemption
    public String afterRejection(PodDevices devices) {
        KubeObject claim = devices.obstructingClaim().orElse(null);
        if (claim == null) {
            return context.gateway().features().release().minor() <= LAST_MINOR_WITH_REMARK
                    ? " still not schedulable, "
                    : " ";
        }
        givenUp.put(claim.key(), claim);
        writer.enqueue(claim.key());
        return (ExtendedResources.isClaimOfScheduler(claim) ? " deletion" : " deallocation")
                + " of ResourceClaim completed, ";
    }

    private void sync(NamespacedName key) {
        var claims = new ClaimWriter(context, client, context.informer(DeviceClaims.CLAIM));
        KubeObject claim = givenUp.get(key);
        if (claim != null) {
            claims.giveUp(claim);
            givenUp.remove(key, claim);
            return;
        }
        Write next = plans.poll();
        if (next != null) {
            writer.enqueue(PLANS);
            write(claims, next);
        }
    }

    private void write(ClaimWriter claims, Write next) {
        Optional<String> failure = Optional.empty();
        try {
            claims.write(next.plan());
        } catch (RuntimeException refused) {
            failure =
                    Optional.of(
                            "running PreBind plugin \"DynamicResources\": " + refused.getMessage());
        }
        if (!context.tryAwaitWrites()) {
            return;
        }
        reservations.release(next.plan());
        failure.ifPresentOrElse(next.failed(), next.written());
        // A claim that has come and gone meanwhile has freed devices that were still reserved.
        if (failure.isPresent()
                || next.plan().allocating().anyMatch(step -> isFree(step.allocation()))) {
            listener.changed(Obstacle.DEVICES);
        }
    }

    private boolean isFree(JsonNode allocation) {
        Informer claims = context.informer(DeviceClaims.CLAIM);
        return DeviceObjects.exclusive(allocation)
                .anyMatch(device -> !DeviceObjects.isAllocated(claims, device));
    }
}

package io.leme.controllers.nodelifecycle;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.Taint;
import io.leme.machinery.placement.Tolerations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Deletes the pods that do not tolerate a `NoExecute` taint of their node, or no longer do. Its
/// keys are pods.
///
/// As in Kubernetes, a deadline never moves, also not when one taint replaces another. It is
/// dropped when all taints are tolerated for ever, or one is not tolerated at all.
public final class TaintEvictionController extends ObjectController {
    private static final String NAME = "taint-eviction-controller";
    private static final String REASON = "TaintManagerEviction";
    private static final int WORKERS = 4;

    /// A toleration for longer than a century counts as one without end, so that no time overflows.
    private static final long FOR_EVER_SECONDS = Duration.ofDays(36_500).toSeconds();

    private final Informer nodes;

    /// The pods whose toleration is running out.
    private final Map<NamespacedName, Countdown> countdowns = new ConcurrentHashMap<>();

    private record Countdown(String podUid, MonotonicTime end) {}

    private TaintEvictionController(ControllerContext context) {
        super(context, ApiKind.POD, WORKERS, "node-controller", NAME);
        this.nodes = context.informer(ApiKind.NODE);
    }

    public static void register(ControllerContext context) {
        var eviction = new TaintEvictionController(context);
        context.listen(eviction.nodes, eviction::nodeChanged);
        context.listen(eviction.objects, eviction::podChanged);
        context.onReset(() -> {
            eviction.countdowns.keySet().forEach(eviction.controller::enqueue);
            eviction.countdowns.clear();
        });
    }

    private void nodeChanged(InformerEvent change) {
        List<Taint> taints = evictingTaints(change.object());
        boolean matters =
                change instanceof InformerEvent.Updated(KubeObject before, _)
                        ? !evictingTaints(before).equals(taints)
                        : !taints.isEmpty();
        if (matters) {
            controller.enqueueAll(objects.indexed(ObjectIndex.NODE_NAME, change.object().name()));
        }
    }

    private void podChanged(InformerEvent change) {
        KubeObject pod = change.object();
        if (countdowns.containsKey(pod.key()) || !taintsFor(pod).isEmpty()) {
            controller.enqueue(pod.key());
        }
    }

    @Override
    protected void forget(NamespacedName key) {
        countdowns.remove(key);
    }

    @Override
    protected void sync(KubeObject pod) {
        NamespacedName key = pod.key();
        if (pod.isTerminating()) {
            forget(key);
            return;
        }
        Tolerations tolerations = Tolerations.of(pod.spec());
        List<Taint> taints = taintsFor(pod);
        long seconds = toleratedSeconds(tolerations, taints);
        if (seconds == FOR_EVER_SECONDS) {
            if (countdowns.remove(key) != null) {
                events.normal(pod, REASON, "Cancelling deletion of Pod " + key);
            }
            return;
        }
        MonotonicTime end = context.monotonic().plus(Duration.ofSeconds(seconds));
        if (tolerations.allowRunning(taints)) {
            end =
                    countdowns
                            .merge(
                                    key,
                                    new Countdown(pod.uid(), end),
                                    (known, fresh) ->
                                            known.podUid().equals(pod.uid()) ? known : fresh)
                            .end();
        } else {
            countdowns.remove(key);
        }
        if (controller.dueOrRequeue(key, end) && isOldEnough(pod)) {
            evict(pod, context.now());
        }
    }

    /// A pod with a controller is not evicted in the second of its creation, because each
    /// replacement may land on the same node. That bounds the loop where writes have no rate limit.
    private boolean isOldEnough(KubeObject pod) {
        return pod.controller().isEmpty()
                || controller.dueOrRequeue(
                        pod.key(),
                        controller
                                .since(pod.key(), pod.uid(), pod.created())
                                .plus(Duration.ofSeconds(1)));
    }

    private void evict(KubeObject pod, Instant now) {
        String message = "Taint manager: deleting due to NoExecute taint";
        new PodStatusPatch(pod).disrupted("DeletionByTaintManager", message, now).send(client);
        if (client.delete(pod)) {
            events.normal(pod, REASON, "Marking for deletion Pod " + pod.key());
        }
    }

    /// The shortest time for which one of the taints is tolerated.
    private static long toleratedSeconds(Tolerations tolerations, List<Taint> taints) {
        long shortest = FOR_EVER_SECONDS;
        for (Taint taint : taints) {
            long seconds =
                    tolerations
                            .find(taint)
                            .map(entry -> entry.seconds().orElse(FOR_EVER_SECONDS))
                            .orElse(0L);
            shortest = Math.clamp(seconds, 0, shortest);
        }
        return shortest;
    }

    private List<Taint> taintsFor(KubeObject pod) {
        return nodes.get("", pod.asPod().nodeName())
                .map(TaintEvictionController::evictingTaints)
                .orElse(List.of());
    }

    private static List<Taint> evictingTaints(KubeObject node) {
        return node.spec().has("taints")
                ? Taint.ofNode(node).stream().filter(Taint::evicts).toList()
                : List.of();
    }
}

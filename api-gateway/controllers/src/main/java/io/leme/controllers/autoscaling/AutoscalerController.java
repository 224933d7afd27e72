package io.leme.controllers.autoscaling;

import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Decides when a HorizontalPodAutoscaler is evaluated: when its spec changes, when a window or a
/// policy period ends, at a fixed interval, and when its target or its pods change.
///
/// A change of the pods or of the target causes an evaluation only if the target has exactly its
/// replicas, all ready. While pods start or stop, their metrics do not show the lasting load, and
/// each rescaling would cause the next. If metrics lag, such a change waits for the interval.
public final class AutoscalerController extends ObjectController {
    private static final int WORKERS = 2;

    private final MetricSource metrics;
    private final Informer pods;

    /// One entry for each autoscaler that exists.
    private final Map<NamespacedName, AutoscalerState> states = new ConcurrentHashMap<>();

    private AutoscalerController(ControllerContext context, MetricSource metrics) {
        super(context, ApiKind.AUTOSCALER, WORKERS, "horizontal-pod-autoscaler");
        this.metrics = metrics;
        this.pods = context.informer(ApiKind.POD);
    }

    public static void register(ControllerContext context) {
        register(context, new MetricServers(context.gateway().aggregated()));
    }

    /// @return takes the autoscalers whose metrics are known to have changed
    public static Controller register(ControllerContext context, MetricSource metrics) {
        var self = new AutoscalerController(context, metrics);
        self.listen();
        return self.controller;
    }

    private void listen() {
        controller.watch(objects, change -> change.affects(KubeObject::spec));

        context.listen(pods, this::podChanged);
        context.onReset(() -> {
            states.keySet().forEach(controller::enqueue);
            states.clear();
        });
        context.scalableWorkloads().forEach(each -> context.listen(each, this::workloadChanged));
    }

    /// Notices a target that is created after its autoscaler, or is scaled by somebody else.
    private void workloadChanged(InformerEvent change) {
        if (!change.affects(KubeObject::spec)) {
            return;
        }
        KubeObject workload = change.object();
        for (KubeObject autoscaler : objects.in(workload.namespace())) {
            if (autoscaler.spec().at("/scaleTargetRef/name").asText().equals(workload.name())) {
                controller.enqueue(autoscaler.key());
            }
        }
    }

    private void podChanged(InformerEvent change) {
        for (KubeObject autoscaler : objects.in(change.object().namespace())) {
            if (change.anyState(pod -> selects(autoscaler, pod))) {
                controller.enqueuePaced(
                        autoscaler.key(), autoscaler.status().path("currentReplicas").asInt());
            }
        }
    }

    private boolean selects(KubeObject autoscaler, KubeObject pod) {
        AutoscalerState state = states.get(autoscaler.key());
        return state != null && state.selects(pod);
    }

    @Override
    protected void forget(NamespacedName key) {
        states.remove(key);
    }

    @Override
    protected void sync(KubeObject autoscaler) {
        NamespacedName key = autoscaler.key();
        AutoscalerState state =
                states.compute(
                        key,
                        (_, known) ->
                                known != null && known.isOf(autoscaler)
                                        ? known
                                        : new AutoscalerState(autoscaler));
        evaluate(autoscaler, state);
        state.nextChange().ifPresent(at -> controller.enqueueAt(key, at));
        controller.enqueueAfterWallTime(key, state.untilInterval(context.unscaledMonotonic()));
    }

    private void evaluate(KubeObject autoscaler, AutoscalerState state) {
        var evaluation = new AutoscalerEvaluation(client, events, autoscaler, metrics, context);
        Optional<ScaleTarget> target = evaluation.readTarget();
        Optional<LabelSelector> selector = target.flatMap(ScaleTarget::selector);
        // Before the pods are read, so that no change of them is missed.
        state.follow(selector);
        List<KubeObject> selected =
                selector.map(each -> pods.select(autoscaler.namespace(), each)).orElse(List.of());
        Optional<MonotonicTime> nextChange = Optional.empty();
        if (target.isPresent()) {
            if (!state.isDue(autoscaler, context.monotonic(), context.unscaledMonotonic())
                    && canWait(target.get(), selected, autoscaler)) {
                return;
            }
            nextChange =
                    evaluation.scale(
                            target.get(),
                            selected,
                            autoscalersOf(autoscaler.namespace(), selected),
                            state.history(target.get()));
        }
        evaluation.writeStatus();
        state.evaluated(autoscaler, context.unscaledMonotonic(), nextChange);
    }

    /// Whether the evaluation waits until the target has settled. It does not if the target is
    /// outside `minReplicas` and `maxReplicas`, because correcting that needs no metrics.
    private boolean canWait(ScaleTarget target, List<KubeObject> pods, KubeObject autoscaler) {
        return (metrics.lags() || !target.isSettled(pods))
                && ScalingBehavior.of(autoscaler.spec()).allows(target.replicas());
    }

    private List<NamespacedName> autoscalersOf(String namespace, List<KubeObject> selected) {
        return Informer.ignoringUnreadable(() -> objects.in(namespace)).stream()
                .filter(other -> selected.stream().anyMatch(pod -> selects(other, pod)))
                .map(KubeObject::key)
                .sorted()
                .toList();
    }
}

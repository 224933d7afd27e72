package io.leme.controllers.disruption;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.disruption.BudgetStatus.DisruptedPods;
import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.owner.Ownership;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Syncs a PodDisruptionBudget when it, one of its pods or the size of a workload changes.
public final class DisruptionController {
    static final String NAME = "disruption-controller";
    private static final int WORKERS = 2;
    private static final Duration DELETION_TIMEOUT = Duration.ofMinutes(2);

    private final ControllerContext context;
    private final ApiClient client;
    private final EventRecorder events;
    private final Informer budgets;
    private final Informer pods;
    private final ExpectedScale scale;
    private final Controller controller;
    private final DeletionGrace grace;
    private final CompletedEvictions completed = new CompletedEvictions();

    private DisruptionController(ControllerContext context) {
        this.context = context;
        this.client = context.clientOf(NAME);
        this.events = context.events(client, "controllermanager");
        this.budgets = context.informer(ApiKind.DISRUPTION_BUDGET);
        this.pods = context.informer(ApiKind.POD);
        this.scale = new ExpectedScale(context.scalableWorkloads(), client);
        this.controller = context.controller(NAME, WORKERS, this::sync);
        this.grace = new DeletionGrace(context, controller);
    }

    public static void register(ControllerContext context) {
        new DisruptionController(context).listen();
        StaleDisruptionTargets.register(context);
    }

    private void listen() {
        controller.watch(budgets);
        context.onReset(completed::forgetAll);
        context.listen(pods, this::podChanged);
        scale.workloads().forEach(workloads -> context.listen(workloads, this::workloadChanged));
    }

    private void podChanged(InformerEvent change) {
        if (change instanceof InformerEvent.Updated(KubeObject before, KubeObject after)
                && before.asPod().isReady() == after.asPod().isReady()
                && before.isTerminating() == after.isTerminating()
                && !Ownership.affectsClaim(change)) {
            return;
        }
        for (KubeObject budget : budgets.in(change.object().namespace())) {
            if (selectsAny(budget, change.states())) {
                if (change instanceof InformerEvent.Deleted(KubeObject pod)) {
                    completed.noteDeletion(budget, pod);
                }
                schedule(budget);
            }
        }
    }

    private static boolean selectsAny(KubeObject budget, List<KubeObject> pods) {
        return selectorOf(budget)
                .filter(selector -> pods.stream().anyMatch(pod -> pod.matches(selector)))
                .isPresent();
    }

    private void workloadChanged(InformerEvent change) {
        if (change instanceof InformerEvent.Updated(KubeObject before, KubeObject after)
                && !before.spec().path("replicas").equals(after.spec().path("replicas"))) {
            budgets.in(after.namespace()).stream()
                    .filter(BudgetStatus::needsScale)
                    .forEach(this::schedule);
        }
    }

    private void schedule(KubeObject budget) {
        controller.enqueuePaced(budget.key(), budget.status().path("expectedPods").asInt());
    }

    /// Empty for a budget without a selector, which has no pods. An empty selector matches all.
    private static Optional<LabelSelector> selectorOf(KubeObject budget) {
        return ApiFields.selector(budget.spec().path("selector"));
    }

    private void sync(NamespacedName key) {
        Set<String> deleted = completed.of(key);
        budgets.get(key)
                .ifPresentOrElse(budget -> updateStatus(budget, deleted), () -> grace.forget(key));
        completed.forget(key, deleted);
    }

    /// Allows no disruption while a pod or the replicas of a workload can't be read.
    private void updateStatus(KubeObject budget, Set<String> deleted) {
        Instant now = context.now();
        List<KubeObject> selected;
        int expected;
        try {
            selected =
                    selectorOf(budget)
                            .map(selector -> pods.select(budget.namespace(), selector))
                            .orElse(List.of());
            expected = expectedPods(budget, selected);
        } catch (ApiException failure) {
            client.updateStatus(
                    budget, BudgetStatus.failed(budget, failure.status().message(), now));
            throw failure;
        }
        boolean inGrace = isInGrace(budget);

        DisruptedPods disrupted =
                DisruptedPods.of(
                        budget, selected, deleted, pod -> !hasTimedOut(budget, pod) || inGrace);
        ObjectNode status = BudgetStatus.of(budget, selected, expected, disrupted, now);
        if (client.updateStatus(budget, status).resourceVersion() != budget.resourceVersion()) {
            recordEvents(budget, selected, disrupted);
        }
    }

    /// Counts from the first sight of an eviction, because another machine's clock may have dated
    /// it.
    private boolean hasTimedOut(KubeObject budget, KubeObject pod) {
        JsonNode granted = budget.status().path("disruptedPods").path(pod.name());
        MonotonicTime seen = controller.since(budget.key(), List.of(pod.name(), granted));
        return controller.dueOrRequeue(budget.key(), seen.plus(DELETION_TIMEOUT));
    }

    /// Whether the granted evictions have changed so recently that none of them may expire.
    private boolean isInGrace(KubeObject budget) {
        JsonNode granted = budget.status().path("disruptedPods");
        if (granted.isEmpty()) {
            grace.forget(budget.key());
            return false;
        }
        return grace.lasts(budget.key(), granted);
    }

    private int expectedPods(KubeObject budget, List<KubeObject> selected) {
        if (!BudgetStatus.needsScale(budget)) {
            return budget.spec().has("minAvailable") ? selected.size() : 0;
        }
        try {
            return scale.of(selected);
        } catch (ApiException failure) {
            events.warning(
                    budget,
                    "CalculateExpectedPodCountFailed",
                    "Failed to calculate the number of expected pods: " + failure.getMessage());

            throw failure;
        }
    }

    private void recordEvents(
            KubeObject budget, List<KubeObject> selected, DisruptedPods disrupted) {
        if (selected.isEmpty()) {
            events.normal(budget, "NoPods", "No matching pods found");
        }
        if (BudgetStatus.needsScale(budget)
                && selected.stream().anyMatch(pod -> pod.controller().isEmpty())) {
            events.warning(
                    budget,
                    "UnmanagedPods",
                    "Pods selected by this PodDisruptionBudget (selector: "
                            + selectorOf(budget).orElseThrow()
                            + ") were found to be unmanaged. As a result, the status of the PDB"
                            + " cannot be calculated correctly, which may result in undefined"
                            + " behavior. To account for these pods please set"
                            + " \".spec.minAvailable\" field of the PDB to an integer value.");
        }
        for (KubeObject pod : disrupted.notDeleted()) {
            events.warning(
                    pod,
                    "NotDeleted",
                    "Pod was expected by PDB " + budget.key() + " to be deleted but it wasn't");
        }
    }

    /// The entries of `disruptedPods` whose pod is gone, until the status of their budget is
    /// written.
    ///
    /// The pod of a StatefulSet can return under its name before the budget is synced. The objects
    /// alone then do not tell it from the evicted pod.
    ///
    /// Threads: any.
    static final class CompletedEvictions {
        private final Map<NamespacedName, Set<String>> podsByBudget = new HashMap<>();

        synchronized void noteDeletion(KubeObject budget, KubeObject pod) {
            if (budget.status().path("disruptedPods").has(pod.name())) {
                podsByBudget.computeIfAbsent(budget.key(), _ -> new HashSet<>()).add(pod.name());
            }
        }

        /// The names of the pods.
        synchronized Set<String> of(NamespacedName budget) {
            return Set.copyOf(podsByBudget.getOrDefault(budget, Set.of()));
        }

        synchronized void forgetAll() {
            podsByBudget.clear();
        }

        synchronized void forget(NamespacedName budget, Set<String> pods) {
            Set<String> noted = podsByBudget.get(budget);
            if (noted != null && noted.removeAll(pods) && noted.isEmpty()) {
                podsByBudget.remove(budget);
            }
        }
    }
}

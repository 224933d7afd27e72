package io.leme.gateway.kind.action;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.Preconditions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.PodPhase;
import io.leme.machinery.view.PodView;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Deletes a pod as far as its disruption budget allows.
///
/// @param budgets `poddisruptionbudgets`
record PodEviction(Supplier<Resource> pods, Supplier<Resource> budgets, InstantSource clock) {
    private static final RequestContext CONTEXT = RequestContext.GATEWAY.by("eviction");
    private static final String DISRUPTION_TARGET = "DisruptionTarget";
    private static final int MAX_ATTEMPTS = 20;

    void evict(RequestContext context, NamespacedName name, ObjectNode body, WriteOptions options) {
        PodActionRules.requireEviction(name, body);
        ApiDeleteOptions asked = deleteOptions(body, options);
        int attempt = 1;
        while (!tryToEvict(context, name, asked)) {
            if (++attempt > MAX_ATTEMPTS) {
                throw ApiErrors.modified(
                        pods.get().definition().resource().groupResource(), name.name());
            }
        }
    }

    /// @return false if a pending pod has changed meanwhile, and may be running by now
    private boolean tryToEvict(
            RequestContext context, NamespacedName name, ApiDeleteOptions asked) {
        ApiObject pod = pods.get().get(name, "");
        var view = new PodView(pod.tree());
        if (pod.meta().isTerminating() || view.isTerminal()) {
            markAndDelete(context, name, asked);
            return true;
        }
        if (view.is(PodPhase.PENDING)) {
            return deleteIfUnchanged(context, pod, asked);
        }
        Optional<DisruptionBudget> budget = budgetOf(pod);
        if (budget.isPresent() && !budget.get().protects(pod.tree())) {
            if (!deleteIfUnchanged(context, pod, asked)) {
                throw budget.get().notCurrent();
            }
            return true;
        }
        budget.ifPresent(found -> charge(found, name, asked.dryRun()));
        markAndDelete(context, name, asked);
        return true;
    }

    /// The server writes the budget, not the user. A dry run only asks it.
    private void charge(DisruptionBudget budget, NamespacedName pod, boolean dryRun) {
        if (dryRun) {
            budget.requireDisruptionAllowed();
            return;
        }
        budgets.get()
                .patch(
                        CONTEXT,
                        NamespacedName.of(ObjectMeta.of(budget.tree())),
                        "status",
                        newest ->
                                new DisruptionBudget(newest)
                                        .withDisruption(pod.name(), clock.instant()),
                        WriteOptions.DEFAULT);
    }

    /// Sets the condition `DisruptionTarget` first, by which a Job tells an eviction from a
    /// failure.
    private void markAndDelete(
            RequestContext context, NamespacedName name, ApiDeleteOptions asked) {
        if (asked.dryRun()) {
            pods.get().delete(context, name, asked);
            return;
        }
        Preconditions required = asked.preconditions();
        var met = new AtomicBoolean();
        ObjectPatch mark =
                pod -> {
                    met.set(meets(ObjectMeta.of(pod), required));
                    return met.get() ? withDisruptionTarget(pod.deepCopy()) : pod.deepCopy();
                };
        ApiObject marked =
                pods.get().patch(CONTEXT, name, "status", mark, WriteOptions.DEFAULT).object();
        boolean movedOn = met.get() && required.resourceVersion().isPresent();
        pods.get().delete(context, name, movedOn ? asked.at(marked.resourceVersion()) : asked);
    }

    private static boolean meets(ObjectMeta pod, Preconditions required) {
        return required.uid().map(pod.uid()::equals).orElse(true)
                && required.resourceVersion().map(pod.resourceVersion()::equals).orElse(true);
    }

    /// @param pod changed in place
    private ObjectNode withDisruptionTarget(ObjectNode pod) {
        Condition.set(
                pod.withObjectProperty("status"),
                Condition.of(
                        DISRUPTION_TARGET, true, "EvictionByEvictionAPI", "Eviction API: evicting"),
                clock.instant());
        return pod;
    }

    private static ApiDeleteOptions deleteOptions(ObjectNode eviction, WriteOptions options) {
        ApiDeleteOptions asked =
                eviction.path("deleteOptions") instanceof ObjectNode given
                        ? ApiDeleteOptions.fromBody(given)
                        : ApiDeleteOptions.DEFAULT;
        return options.dryRun() ? asked.withDryRun() : asked;
    }

    /// Deletes a pod unless it has changed since it was read. It may be ready by now, and then its
    /// eviction counts against the budget.
    ///
    /// @return false if it has changed
    private boolean deleteIfUnchanged(
            RequestContext context, ApiObject pod, ApiDeleteOptions asked) {
        Preconditions required = asked.preconditions();
        boolean anyVersion = required.resourceVersion().isEmpty();
        try {
            markAndDelete(
                    context, pod.name(), anyVersion ? asked.at(pod.resourceVersion()) : asked);
            return true;
        } catch (ApiException failure) {
            // A conflict with the client's own preconditions is the answer.
            if (failure.is(StatusReason.CONFLICT) && anyVersion && meets(pod.meta(), required)) {
                return false;
            }
            throw failure;
        }
    }

    private Optional<DisruptionBudget> budgetOf(ApiObject pod) {
        List<DisruptionBudget> matching =
                budgets.get().list(pod.meta().namespace(), ListOptions.ALL).items().stream()
                        .map(each -> new DisruptionBudget(each.tree()))
                        .filter(each -> each.selects(pod.meta()))
                        .toList();
        if (matching.size() > 1) {
            throw ApiErrors.unknown(
                    "This pod has more than one PodDisruptionBudget, which the eviction "
                            + "subresource does not support.");
        }
        return matching.stream().findFirst();
    }
}

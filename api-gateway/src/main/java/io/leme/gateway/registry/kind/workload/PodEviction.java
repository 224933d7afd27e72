package io.leme.gateway.registry.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.codec.ApiObject;
import io.leme.gateway.codec.patch.ObjectPatch;
import io.leme.gateway.meta.KubernetesTime;
import io.leme.gateway.meta.NamespacedName;
import io.leme.gateway.meta.ObjectMeta;
import io.leme.gateway.meta.option.ApiDeleteOptions;
import io.leme.gateway.meta.option.ListOptions;
import io.leme.gateway.meta.option.Preconditions;
import io.leme.gateway.meta.option.WriteOptions;
import io.leme.gateway.meta.selector.LabelSelector;
import io.leme.gateway.meta.status.ApiErrors;
import io.leme.gateway.meta.status.ApiException;
import io.leme.gateway.meta.status.ApiStatus;
import io.leme.gateway.meta.status.StatusCause;
import io.leme.gateway.meta.status.StatusDetails;
import io.leme.gateway.meta.status.StatusReason;
import io.leme.gateway.registry.LabelSelectorText;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.kind.cell.CellFunctions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Deletes a pod as far as its disruption budget allows.
///
/// @param budgets `poddisruptionbudgets`
record PodEviction(Supplier<Resource> pods, Supplier<Resource> budgets, InstantSource clock) {
    private static final Set<String> WITHOUT_BUDGET = Set.of("Pending", "Succeeded", "Failed");
    private static final String DISRUPTION_TARGET = "DisruptionTarget";
    private static final int RETRY_SECONDS = 10;

    void evict(RequestContext context, NamespacedName name, ObjectNode body, WriteOptions options) {
        PodActionRules.requireEviction(name, body);
        ApiObject pod = pods.get().get(name, "");
        boolean needsNoBudget =
                pod.meta().isTerminating()
                        || WITHOUT_BUDGET.contains(pod.tree().at("/status/phase").asText(""));
        List<ApiObject> matchingBudgets = needsNoBudget ? List.of() : matchingBudgets(pod);
        if (matchingBudgets.size() > 1) {
            throw ApiErrors.internal(
                    "This pod has more than one PodDisruptionBudget, which the eviction "
                            + "subresource does not support.");
        }
        ApiDeleteOptions asked = deleteOptions(body, options);
        for (ApiObject budget : matchingBudgets) {
            if (!isDisruption(pod.tree(), budget.tree())) {
                deleteIfUnchanged(context, pod, budget.tree(), asked);
                return;
            }
            budgets.get()
                    .patch(
                            context,
                            budget.name(),
                            "status",
                            each -> withOneDisruptionMore(each, name),
                            options);
        }
        markAndDelete(context, name, asked);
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
                pods.get()
                        .patch(RequestContext.GATEWAY, name, "status", mark, WriteOptions.DEFAULT)
                        .object();
        boolean movedOn = met.get() && required.resourceVersion().isPresent();
        pods.get().delete(context, name, movedOn ? asked.at(marked.resourceVersion()) : asked);
    }

    private static boolean meets(ObjectMeta pod, Preconditions required) {
        return required.uid().map(pod.uid()::equals).orElse(true)
                && required.resourceVersion().map(pod.resourceVersion()::equals).orElse(true);
    }

    /// @param pod changed in place
    private ObjectNode withDisruptionTarget(ObjectNode pod) {
        if (CellFunctions.isTrue(CellFunctions.condition(pod, DISRUPTION_TARGET))) {
            return pod;
        }
        pod.withObjectProperty("status")
                .withArrayProperty("conditions")
                .removeIf(each -> each.path("type").asText("").equals(DISRUPTION_TARGET))
                .addObject()
                .put("type", DISRUPTION_TARGET)
                .put("status", "True")
                .put("reason", "EvictionByEvictionAPI")
                .put("message", "Eviction API: evicting")
                .put("lastTransitionTime", KubernetesTime.seconds(clock.instant()));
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
    private void deleteIfUnchanged(
            RequestContext context, ApiObject pod, ObjectNode budget, ApiDeleteOptions asked) {
        boolean anyVersion = asked.preconditions().resourceVersion().isEmpty();
        try {
            markAndDelete(
                    context, pod.name(), anyVersion ? asked.at(pod.resourceVersion()) : asked);
        } catch (ApiException failure) {
            throw anyVersion && failure.is(StatusReason.CONFLICT)
                    ? budgetNotCurrent(budget)
                    : failure;
        }
    }

    /// Whether the eviction of a pod counts as a disruption. That of a pod that is not ready does
    /// not if enough other pods are healthy, or if the budget always allows it.
    private static boolean isDisruption(ObjectNode pod, ObjectNode budget) {
        if (CellFunctions.isTrue(CellFunctions.condition(pod, "Ready"))) {
            return true;
        }
        long desired = budget.at("/status/desiredHealthy").asLong(0);
        boolean enough = desired > 0 && budget.at("/status/currentHealthy").asLong(0) >= desired;
        return !enough
                && !budget.at("/spec/unhealthyPodEvictionPolicy").asText("").equals("AlwaysAllow");
    }

    private List<ApiObject> matchingBudgets(ApiObject pod) {
        List<ApiObject> matchingBudgets = new ArrayList<>();
        for (ApiObject budget :
                budgets.get().list(pod.meta().namespace(), ListOptions.ALL).items()) {
            JsonNode selector = budget.tree().at("/spec/selector");
            boolean matches =
                    selector.isObject()
                            && LabelSelector.parse(LabelSelectorText.of(selector))
                                    .matches(pod.meta()::label);
            if (matches) {
                matchingBudgets.add(budget);
            }
        }
        return matchingBudgets;
    }

    /// The budget after one more disruption.
    ///
    /// @throws ApiException TooManyRequests when it allows none
    private ObjectNode withOneDisruptionMore(ObjectNode budget, NamespacedName pod) {
        JsonNode status = budget.path("status");
        long allowed = status.path("disruptionsAllowed").asLong(0);
        boolean current =
                status.path("observedGeneration").asLong(0) >= ObjectMeta.of(budget).generation();
        if (!current) {
            throw budgetNotCurrent(budget);
        }
        if (allowed <= 0) {
            throw budgetExceeded(budget);
        }
        ObjectNode result = budget.deepCopy();
        ObjectNode after = result.withObjectProperty("status");
        after.put("disruptionsAllowed", (int) (allowed - 1));
        after.withObjectProperty("disruptedPods")
                .put(pod.name(), KubernetesTime.seconds(clock.instant()));
        return result;
    }

    /// Without a `Retry-After`, so that `kubectl drain` tells its user why it waits.
    private static ApiException budgetExceeded(ObjectNode budget) {
        String why =
                "needs %d healthy pods and has %d currently"
                        .formatted(
                                budget.at("/status/desiredHealthy").asLong(0),
                                budget.at("/status/currentHealthy").asLong(0));
        return refusal(budget, why, 0);
    }

    private static ApiException budgetNotCurrent(ObjectNode budget) {
        return refusal(budget, "is still being processed by the server.", RETRY_SECONDS);
    }

    private static ApiException refusal(ObjectNode budget, String why, int retryAfterSeconds) {
        String cause = "The disruption budget " + ObjectMeta.of(budget).name() + " " + why;
        return new ApiException(
                ApiStatus.failure(
                        StatusReason.TOO_MANY_REQUESTS,
                        "Cannot evict pod as it would violate the pod's disruption budget.",
                        StatusDetails.NONE
                                .withCauses(List.of(new StatusCause("DisruptionBudget", cause, "")))
                                .withRetryAfter(retryAfterSeconds)));
    }
}

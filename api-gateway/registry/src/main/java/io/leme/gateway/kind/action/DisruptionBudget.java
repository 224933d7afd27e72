package io.leme.gateway.kind.action;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusCause;
import io.leme.machinery.meta.status.StatusDetails;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.ConditionStatus;
import io.leme.machinery.view.PodView;
import java.time.Instant;
import java.util.List;

/// Decides whether a PodDisruptionBudget allows an eviction.
///
/// @param tree the budget, read only
record DisruptionBudget(ObjectNode tree) {
    private static final GroupResource BUDGETS = new GroupResource("policy", "poddisruptionbudget");
    private static final String ALLOWED = "DisruptionAllowed";
    private static final int RETRY_SECONDS = 10;

    /// Evictions that the disruption controller has not seen yet.
    private static final int MAX_DISRUPTED_PODS = 2000;

    boolean selects(ObjectMeta pod) {
        JsonNode selector = tree.at("/spec/selector");
        return selector.isObject() && LabelSelector.ofObject(selector).matches(pod::label);
    }

    /// Whether the eviction of a pod counts as a disruption. That of a pod that is not ready does
    /// not if enough other pods are healthy, or if the budget always allows it.
    boolean protects(ObjectNode pod) {
        if (new PodView(pod).isReady()) {
            return true;
        }
        long desired = status("desiredHealthy");
        boolean enough = desired > 0 && status("currentHealthy") >= desired;
        return !enough
                && !tree.at("/spec/unhealthyPodEvictionPolicy").asText("").equals("AlwaysAllow");
    }

    /// @throws ApiException TooManyRequests, or Forbidden if too many evictions are unconfirmed
    void requireDisruptionAllowed() {
        ObjectMeta meta = ObjectMeta.of(tree);
        if (status("observedGeneration") < meta.generation()) {
            throw notCurrent();
        }
        if (tree.at("/status/disruptedPods").size() > MAX_DISRUPTED_PODS) {
            throw tooManyUnconfirmed(meta.name());
        }
        if (status("disruptionsAllowed") <= 0) {
            // Without a `Retry-After`, so that `kubectl drain` tells its user why it waits.
            throw refusal(whyExhausted(), 0);
        }
    }

    private static ApiException tooManyUnconfirmed(String name) {
        String why = "evictions not confirmed by PDB controller";
        ApiStatus status =
                ApiErrors.forbidden(BUDGETS, name, "DisruptedPods map too big - too many " + why)
                        .status();
        String cause =
                ("The disruption budget %s does not allow evicting pods currently: too"
                                + " many pending %s")
                        .formatted(name, why);
        return new ApiException(
                ApiStatus.failure(
                        StatusReason.FORBIDDEN,
                        status.message(),
                        status.details()
                                .withCauses(
                                        List.of(new StatusCause("DisruptionBudget", cause, "")))));
    }

    private String whyExhausted() {
        Condition condition = Condition.find(tree.path("status"), ALLOWED);
        String reason = condition.reason();
        String message = condition.is(ConditionStatus.FALSE) ? condition.message() : "";
        String refused = "does not allow evicting pods currently";
        if (!message.isEmpty() && reason.equals("SyncFailed")) {
            return refused + " because it failed sync: " + message;
        }
        if (status("currentHealthy") <= status("desiredHealthy")) {
            return "needs %d healthy pods and has %d currently"
                    .formatted(status("desiredHealthy"), status("currentHealthy"));
        }
        return message.isEmpty() ? refused : refused + " (" + reason + "): " + message;
    }

    /// The budget after the eviction of a pod.
    ///
    /// @throws ApiException as [#requireDisruptionAllowed]
    ObjectNode withDisruption(String pod, Instant now) {
        requireDisruptionAllowed();
        int left = (int) status("disruptionsAllowed") - 1;
        ObjectNode result = tree.deepCopy();
        ObjectNode status = result.withObjectProperty("status").put("disruptionsAllowed", left);
        status.withObjectProperty("disruptedPods").put(pod, KubernetesTime.seconds(now));
        if (left == 0) {
            status.withArrayProperty("conditions")
                    .removeIf(each -> each.path("type").asText("").equals(ALLOWED))
                    .addObject()
                    .put("type", ALLOWED)
                    .put("status", ConditionStatus.FALSE.text())
                    .put("observedGeneration", status("observedGeneration"))
                    .put("lastTransitionTime", KubernetesTime.seconds(now))
                    .put("reason", "InsufficientPods")
                    .put("message", "");
        }
        return result;
    }

    ApiException notCurrent() {
        return refusal("is still being processed by the server.", RETRY_SECONDS);
    }

    private long status(String field) {
        return tree.path("status").path(field).asLong(0);
    }

    private ApiException refusal(String why, int retryAfterSeconds) {
        String cause = "The disruption budget " + ObjectMeta.of(tree).name() + " " + why;
        return new ApiException(
                ApiStatus.failure(
                        StatusReason.TOO_MANY_REQUESTS,
                        "Cannot evict pod as it would violate the pod's disruption budget.",
                        StatusDetails.NONE
                                .withCauses(List.of(new StatusCause("DisruptionBudget", cause, "")))
                                .withRetryAfter(retryAfterSeconds)));
    }
}

package io.leme.controllers.statefulset;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.owner.CountOrPercent;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.PodManagementPolicy;
import io.leme.machinery.view.PodPhase;
import io.leme.machinery.view.UpdateStrategy;
import java.math.RoundingMode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A StatefulSet, with the fields that each step of a sync reads.
///
/// @param start the first ordinal
/// @param ordered whether pods are created and deleted one by one (`OrderedReady`)
record StatefulSet(KubeObject object, long start, int replicas, boolean ordered) {
    static final String REVISION_LABEL = "controller-revision-hash";
    static final String POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name";
    static final String INDEX_LABEL = "apps.kubernetes.io/pod-index";

    private static final Pattern POD_NAME = Pattern.compile("(.+)-(0|[1-9][0-9]{0,9})");

    static StatefulSet of(KubeObject object) {
        JsonNode spec = object.spec();
        return new StatefulSet(
                object,
                spec.at("/ordinals/start").asLong(0),
                spec.path("replicas").asInt(1),
                !PodManagementPolicy.PARALLEL.is(spec.path("podManagementPolicy")));
    }

    /// The name of the set to which a pod belongs by its name; empty if it ends in no ordinal.
    static String parentName(KubeObject pod) {
        Matcher name = POD_NAME.matcher(pod.name());
        return name.matches() ? name.group(1) : "";
    }

    /// @param pod has a [#parentName]
    static long ordinal(KubeObject pod) {
        return Long.parseLong(pod.name().substring(pod.name().lastIndexOf('-') + 1));
    }

    /// The first ordinal after the range.
    long end() {
        return start + replicas;
    }

    boolean includes(long ordinal) {
        return ordinal >= start && ordinal < end();
    }

    String podName(long ordinal) {
        return object.name() + "-" + ordinal;
    }

    JsonNode claimTemplates() {
        return object.spec().path("volumeClaimTemplates");
    }

    /// The name of a claim without its ordinal.
    String claimPrefix(JsonNode claimTemplate) {
        return claimTemplate.at("/metadata/name").asText("") + "-" + object.name() + "-";
    }

    boolean isRolling() {
        return !UpdateStrategy.ON_DELETE.is(object.spec().at("/updateStrategy/type"));
    }

    /// How many pods a rolling update may leave unavailable; at least one.
    int maxUnavailable() {
        JsonNode limit = object.spec().at("/updateStrategy/rollingUpdate/maxUnavailable");
        return Math.max(1, CountOrPercent.resolve(limit, replicas, RoundingMode.DOWN));
    }

    /// The lowest ordinal that a rolling update replaces.
    long firstUpdated() {
        return start + object.spec().at("/updateStrategy/rollingUpdate/partition").asLong(0);
    }

    /// Whether a missing pod is created from the current revision, because the update has not
    /// reached it. Without `rollingUpdate`, Kubernetes tells that by the status.
    boolean staysCurrent(long ordinal) {
        if (object.spec().path("updateStrategy").has("rollingUpdate")) {
            return ordinal < firstUpdated();
        }
        return isRolling() && ordinal < start + object.status().path("currentReplicas").asLong(0);
    }

    int revisionHistoryLimit() {
        int limit = object.spec().path("revisionHistoryLimit").asInt(-1);
        return limit < 0 ? Integer.MAX_VALUE : limit;
    }

    static boolean isRunningAndReady(KubeObject pod) {
        return pod.asPod().is(PodPhase.RUNNING) && pod.asPod().isReady();
    }

    /// False for an adopted pod that keeps its data elsewhere than its successor would.
    boolean mountsClaims(KubeObject pod) {
        List<String> mounted = pod.asPod().claimNames().toList();
        return claimTemplates()
                .valueStream()
                .allMatch(template -> mounted.contains(claimPrefix(template) + ordinal(pod)));
    }
}

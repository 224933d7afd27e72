package io.leme.controllers.statefulset;

import io.leme.controllers.owner.Deadlines;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Decides the next steps for the pods of a set: first it fills the range of ordinals, then it
/// removes condemned pods, and then it replaces outdated pods, as many as `maxUnavailable` allows.
/// An ordered set does not go past a pod that is not available.
final class StatefulSetPlan {
    /// The following sync creates the next ones, so that the status stays up to date.
    private static final int MAX_CREATIONS = 500;

    private static final Duration REJECTION_PAUSE = Duration.ofSeconds(1);

    private final StatefulSet set;
    private final Set<KubeObject> available;
    private final Deadlines deadlines;
    private final NavigableMap<Long, KubeObject> replicas = new TreeMap<>();
    private final NavigableMap<Long, KubeObject> condemned = new TreeMap<>();
    private final List<Long> create = new ArrayList<>();
    private final List<KubeObject> repair = new ArrayList<>();
    private final List<KubeObject> deleteEnded = new ArrayList<>();
    private final List<KubeObject> delete = new ArrayList<>();

    /// The steps of a sync.
    ///
    /// @param deleteEnded pods in the range that have failed or succeeded
    /// @param retain pods whose claims are to outlast them
    /// @param create ordinals
    /// @param discard pods whose claims are to go with them
    /// @param delete condemned and outdated pods
    record Steps(
            List<KubeObject> deleteEnded,
            List<KubeObject> retain,
            List<KubeObject> repair,
            List<Long> create,
            List<KubeObject> discard,
            List<KubeObject> delete) {}

    StatefulSetPlan(
            StatefulSet set,
            List<KubeObject> pods,
            Set<KubeObject> available,
            Deadlines deadlines) {
        this.set = set;
        this.available = available;
        this.deadlines = deadlines;
        for (KubeObject pod : pods) {
            long ordinal = StatefulSet.ordinal(pod);
            (set.includes(ordinal) ? replicas : condemned).put(ordinal, pod);
        }
    }

    /// Claims that are to stay do not wait for their pod's turn, because the pod may still own them
    /// after a scale-down that was taken back.
    Steps steps(String updateRevision, Features features) {
        boolean mayDelete = fillRange() && replicas.values().stream().allMatch(set::mountsClaims);
        List<KubeObject> retain = new ArrayList<>(replicas.values());
        List<KubeObject> discard = new ArrayList<>();
        if (!StatefulClaims.ClaimRetention.of(set).deleteWhenScaled()) {
            retain.addAll(condemned.values());
        } else if (mayDelete) {
            discard.addAll(condemned.values());
        }
        if (mayDelete && removeCondemned() && set.isRolling()) {
            if (features.enabled(FeatureGate.MAX_UNAVAILABLE_STATEFUL_SET)) {
                replaceOutdated(updateRevision);
            } else {
                replaceHighestOutdated(updateRevision);
            }
        }
        return new Steps(deleteEnded, retain, repair, create, discard, delete);
    }

    /// @return whether the next stage may begin
    private boolean fillRange() {
        for (long ordinal = set.start(); ordinal < set.end(); ordinal++) {
            KubeObject pod = replicas.get(ordinal);
            if (pod == null) {
                create.add(ordinal);
            } else if (!pod.asPod().isTerminal()) {
                repair.add(pod);
            } else if (!pod.isTerminating() && isReplaceable(pod)) {
                deleteEnded.add(pod);
            }
            if (create.size() == MAX_CREATIONS || (set.ordered() && !isHealthy(pod))) {
                return false;
            }
        }
        return true;
    }

    /// @return whether the next stage may begin
    private boolean removeCondemned() {
        if (!set.ordered()) {
            delete.addAll(condemned.descendingMap().values());
            delete.removeIf(KubeObject::isTerminating);
            return true;
        }
        if (condemned.isEmpty()) {
            return true;
        }
        // The highest pod waits only if it is unhealthy and a lower one is too.
        var highest = condemned.lastEntry();
        if (!highest.getValue().isTerminating()
                && (isHealthy(highest.getValue())
                        || condemned.headMap(highest.getKey()).values().stream()
                                .allMatch(this::isHealthy))) {
            delete.add(highest.getValue());
        }
        return false;
    }

    /// An outdated pod that is not available goes at once, because that costs no availability.
    private void replaceOutdated(String updateRevision) {
        long healthy = replicas.values().stream().filter(this::isHealthy).count();
        long budget = set.maxUnavailable() - (set.replicas() - healthy);
        for (KubeObject pod : replicas.tailMap(set.firstUpdated(), true).descendingMap().values()) {
            boolean outdated = isOutdated(pod, updateRevision);
            if (outdated && !isHealthy(pod)) {
                delete.add(pod);
            } else if (outdated && budget > 0) {
                delete.add(pod);
                budget--;
            }
        }
    }

    /// Without `maxUnavailable`, a pod goes only when all above it are updated and available.
    private void replaceHighestOutdated(String updateRevision) {
        for (long ordinal = set.end() - 1; ordinal >= set.firstUpdated(); ordinal--) {
            KubeObject pod = replicas.get(ordinal);
            if (pod != null && isOutdated(pod, updateRevision)) {
                delete.add(pod);
                return;
            }
            if (!isHealthy(pod)) {
                return;
            }
        }
    }

    private static boolean isOutdated(KubeObject pod, String updateRevision) {
        return pod.asPod().isActive()
                && !updateRevision.equals(pod.label(StatefulSet.REVISION_LABEL));
    }

    /// A node that has rejected or evicted a pod may do so with each successor, so these are
    /// spaced.
    private boolean isReplaceable(KubeObject ended) {
        return !ended.status().has("reason")
                || deadlines.hasElapsed(ended, ended.created(), REJECTION_PAUSE);
    }

    private boolean isHealthy(@Nullable KubeObject pod) {
        return pod != null && !pod.isTerminating() && available.contains(pod);
    }
}

package io.leme.controllers.statefulset;

import io.leme.machinery.apiclient.KubeObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Decides the next steps for the pods of a set: first it fills the range of ordinals, then it
/// removes condemned pods, and then it replaces outdated pods, as many as `maxUnavailable` allows.
/// An ordered set does not go past a pod that is not available.
final class StatefulSetPlan {
    /// The following sync creates the next ones, so that the status stays up to date.
    private static final int MAX_CREATIONS = 500;

    private final StatefulSet set;
    private final Instant now;
    private final NavigableMap<Long, KubeObject> replicas = new TreeMap<>();
    private final NavigableMap<Long, KubeObject> condemned = new TreeMap<>();
    private final List<Long> create = new ArrayList<>();
    private final List<KubeObject> repair = new ArrayList<>();
    private final List<KubeObject> deleteEnded = new ArrayList<>();
    private final List<KubeObject> delete = new ArrayList<>();

    /// The steps of a sync, in this order. A step is left out if one before it fails.
    ///
    /// @param deleteEnded pods in the range that have failed or succeeded
    /// @param create ordinals
    /// @param delete condemned and outdated pods
    record Steps(
            List<KubeObject> deleteEnded,
            List<KubeObject> repair,
            List<Long> create,
            List<KubeObject> delete) {}

    private StatefulSetPlan(StatefulSet set, List<KubeObject> pods, Instant now) {
        this.set = set;
        this.now = now;
        for (KubeObject pod : pods) {
            long ordinal = StatefulSet.ordinal(pod);
            (set.includes(ordinal) ? replicas : condemned).put(ordinal, pod);
        }
    }

    static Steps of(StatefulSet set, List<KubeObject> pods, String updateRevision, Instant now) {
        var plan = new StatefulSetPlan(set, pods, now);
        if (plan.fillRange() && plan.removeCondemned() && set.isRolling()) {
            plan.replaceOutdated(updateRevision);
        }
        return new Steps(plan.deleteEnded, plan.repair, plan.create, plan.delete);
    }

    /// @return whether the next stage may begin
    private boolean fillRange() {
        for (long ordinal = set.start(); ordinal < set.end(); ordinal++) {
            KubeObject pod = replicas.get(ordinal);
            if (pod == null) {
                create.add(ordinal);
            } else if (!pod.asPod().isTerminal()) {
                repair.add(pod);
            } else if (!pod.isTerminating() && !now.isBefore(StatefulSet.replaceableAt(pod))) {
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
        repair.addAll(condemned.values().stream().filter(KubeObject::isTerminating).toList());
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
        long available = replicas.values().stream().filter(this::isHealthy).count();
        long budget = set.maxUnavailable() - (set.replicas() - available);
        for (KubeObject pod : replicas.tailMap(set.firstUpdated(), true).descendingMap().values()) {
            boolean outdated =
                    pod.asPod().isActive()
                            && !updateRevision.equals(pod.label(StatefulSet.REVISION_LABEL));
            if (outdated && !isHealthy(pod)) {
                delete.add(pod);
            } else if (outdated && budget > 0) {
                delete.add(pod);
                budget--;
            }
        }
    }

    private boolean isHealthy(@Nullable KubeObject pod) {
        return pod != null && !pod.isTerminating() && set.isAvailable(pod, now);
    }
}

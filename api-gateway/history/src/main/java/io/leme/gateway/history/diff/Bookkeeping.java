package io.leme.gateway.history.diff;

import io.leme.machinery.meta.GroupKind;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// The fields that the server and its controllers keep. An undo never writes them.
public final class Bookkeeping {
    static final List<String> METADATA =
            List.of(
                    "uid",
                    "resourceVersion",
                    "generation",
                    "creationTimestamp",
                    "deletionTimestamp",
                    "deletionGracePeriodSeconds",
                    "managedFields",
                    "selfLink");

    static final List<String> ANNOTATIONS =
            List.of(
                    Heartbeats.LEADER_ANNOTATION,
                    "autoscaling.alpha.kubernetes.io/conditions",
                    "autoscaling.alpha.kubernetes.io/current-metrics",
                    "deployment.kubernetes.io/desired-replicas",
                    "deployment.kubernetes.io/max-replicas",
                    "deployment.kubernetes.io/revision",
                    "deployment.kubernetes.io/revision-history",
                    "deprecated.daemonset.template.generation",
                    "endpoints.kubernetes.io/last-change-trigger-time",
                    "node.alpha.kubernetes.io/ttl",
                    "pv.kubernetes.io/bind-completed",
                    "pv.kubernetes.io/bound-by-controller",
                    "volume.beta.kubernetes.io/storage-provisioner",
                    "volume.kubernetes.io/selected-node",
                    "volume.kubernetes.io/storage-provisioner",
                    "volumes.kubernetes.io/controller-managed-attach-detach");

    static final List<String> FINALIZERS =
            List.of(
                    "foregroundDeletion",
                    "orphan",
                    "batch.kubernetes.io/job-tracking",
                    "kubernetes.io/pv-protection",
                    "kubernetes.io/pvc-protection");

    private static final List<String> PATHS =
            Stream.of(
                            Stream.of("status"),
                            METADATA.stream().map(name -> FieldPaths.field("metadata", name)),
                            ANNOTATIONS.stream()
                                    .map(name -> FieldPaths.field(FieldPaths.ANNOTATIONS, name)),
                            FINALIZERS.stream()
                                    .map(name -> FieldPaths.element(FieldPaths.FINALIZERS, name)))
                    .flatMap(Function.identity())
                    .toList();

    /// What is set once, when an object is bound to another.
    private static final Map<GroupKind, List<String>> BINDINGS =
            Map.of(
                    new GroupKind("", "Pod"),
                            List.of(
                                    "spec.nodeName",
                                    "metadata.labels[topology.kubernetes.io/region]",
                                    "metadata.labels[topology.kubernetes.io/zone]"),
                    new GroupKind("", "PersistentVolumeClaim"), List.of("spec.volumeName"));

    private Bookkeeping() {}

    /// Whether the field at a path is the status, or is kept by the server or a controller.
    static boolean covers(GroupKind kind, String path) {
        return BINDINGS.getOrDefault(kind, List.of()).contains(path)
                || PATHS.stream().anyMatch(each -> FieldPaths.isWithin(path, each));
    }

    /// Whether a change of the field at a path is hardly what somebody means by "the last change".
    /// That also holds for all finalizers and owners, which operators add to the objects of others.
    public static boolean isRoutine(GroupKind kind, String path) {
        return (covers(kind, path) && !path.equals("metadata.deletionTimestamp"))
                || FieldPaths.isWithin(path, FieldPaths.FINALIZERS)
                || FieldPaths.isWithin(path, "metadata.ownerReferences");
    }
}

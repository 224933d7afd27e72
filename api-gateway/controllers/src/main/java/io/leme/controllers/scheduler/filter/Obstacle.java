package io.leme.controllers.scheduler.filter;

/// The reason that keeps a pod off a node, and so which changes are worth another attempt. After a
/// change of a node, all waiting pods are tried.
public enum Obstacle {
    /// The labels, taints or size of the node.
    NODE,
    /// The resources or ports that other pods take.
    ROOM,
    /// Pod affinity, anti-affinity or topology spread.
    TOPOLOGY,
    /// The state of the pod's own claims.
    CLAIMS,
    /// Volumes, storage classes, CSI objects, or the use of volumes by other pods.
    VOLUMES,
    /// Resource claims, slices, device taints, or the use of devices by other claims.
    DEVICES,
    /// Device classes, which may also stand for extended resources.
    DEVICE_CLASSES
}

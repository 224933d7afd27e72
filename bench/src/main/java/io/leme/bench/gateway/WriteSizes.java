package io.leme.bench.gateway;

import io.leme.testbed.body.ReplicaSetPods;

/// The sizes of the scenarios `first-small`, `first-large`, `patch` and `apply`.
///
/// @param smallPods created by `first-small`
/// @param largePods created by `first-large`, and patched by `patch`
/// @param largePodBytes about the size of such a pod in the store
/// @param watchers of the pods that are patched
/// @param customObjects applied by `apply`
public record WriteSizes(
        int smallPods, int largePods, int largePodBytes, int watchers, int customObjects) {
    /// Leaves room below the largest request of etcd.
    private static final int MAX_POD_BYTES = 1_000_000;

    public WriteSizes {
        if (smallPods < 1 || largePods < 1 || customObjects < 1) {
            throw new IllegalArgumentException(
                    "--small-pods, --large-pods and --custom-objects must be at least 1");
        }
        if (largePodBytes < ReplicaSetPods.MIN_BYTES || largePodBytes > MAX_POD_BYTES) {
            throw new IllegalArgumentException(
                    "--pod-bytes must be from %d to %d, not %d"
                            .formatted(ReplicaSetPods.MIN_BYTES, MAX_POD_BYTES, largePodBytes));
        }
        if (watchers < 0) {
            throw new IllegalArgumentException(
                    "--patch-watchers must be at least 0, not " + watchers);
        }
    }
}

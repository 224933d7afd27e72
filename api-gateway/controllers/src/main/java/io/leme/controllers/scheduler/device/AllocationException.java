package io.leme.controllers.scheduler.device;

/// An error that ends an attempt to schedule a pod, such as that of a selector. The message is that
/// of kube-scheduler.
public final class AllocationException extends RuntimeException {
    AllocationException(String message) {
        super("running \"DynamicResources\" filter plugin: " + message, null, false, false);
    }
}

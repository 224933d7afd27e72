package io.leme.simulation.controller.autoscaling;

/// A metric can't be computed now. The message is that of Kubernetes.
public final class MetricUnavailableException extends Exception {
    public MetricUnavailableException(String message) {
        super(message, null, false, false);
    }
}

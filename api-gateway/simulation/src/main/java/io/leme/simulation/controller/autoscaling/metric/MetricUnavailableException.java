package io.leme.simulation.controller.autoscaling.metric;

/// A metric can't be computed now. The message is that of Kubernetes.
public final class MetricUnavailableException extends Exception {
    private static final long serialVersionUID = 1L;

    public MetricUnavailableException(String message) {
        super(message, null, false, false);
    }
}

package io.leme.controllers.autoscaling;

/// A metric can't be computed now. The message is that of Kubernetes.
public sealed class MetricUnavailableException extends Exception {
    public MetricUnavailableException(String message) {
        super(message, null, false, false);
    }

    /// No server answers for the API of the metric.
    public static final class NoServerException extends MetricUnavailableException {
        NoServerException(String message) {
            super(message);
        }
    }
}

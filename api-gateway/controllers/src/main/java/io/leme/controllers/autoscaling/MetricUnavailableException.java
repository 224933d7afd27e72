package io.leme.controllers.autoscaling;

/// A metric can't be computed now. The message is that of Kubernetes.
final class MetricUnavailableException extends Exception {
    MetricUnavailableException(String message) {
        super(message, null, false, false);
    }
}

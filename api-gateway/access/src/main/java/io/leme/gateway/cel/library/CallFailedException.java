package io.leme.gateway.cel.library;

/// A function failed; the message is that of Kubernetes.
final class CallFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CallFailedException(String why) {
        super(why, null, false, false);
    }
}

package io.leme.machinery.meta.status;

import java.util.stream.Stream;

/// Ends a request with a Kubernetes `Status`. Callers of the registry handle no other exception;
/// any other one is a fault of the gateway and is answered as `InternalError`.
public final class ApiException extends RuntimeException {
    private final transient ApiStatus status;

    public ApiException(ApiStatus status) {
        super(status.message(), null, false, false);
        this.status = status;
    }

    public ApiException(ApiStatus status, Throwable cause) {
        super(status.message(), cause, false, false);
        this.status = status;
    }

    public ApiStatus status() {
        return status;
    }

    /// Whether the Status has this reason.
    public boolean is(StatusReason reason) {
        return status.reason().equals(reason.text());
    }

    /// Throws this exception again if the gateway only lacks memory or time now, which says nothing
    /// about the request.
    public void throwIfBusy() {
        if (is(StatusReason.TOO_MANY_REQUESTS)) {
            throw this;
        }
    }

    /// Throws this exception again unless its reason is one of these.
    public void throwUnless(StatusReason... expected) {
        if (Stream.of(expected).noneMatch(this::is)) {
            throw this;
        }
    }
}

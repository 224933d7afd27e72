package io.leme.machinery.codec;

import io.leme.machinery.meta.GroupVersionKind;

/// Thrown if an object does not match its expected kind.
public final class ObjectMismatchException extends RuntimeException {
    private final transient GroupVersionKind actual;

    ObjectMismatchException(GroupVersionKind actual, String reason) {
        super(reason, null, false, false);
        this.actual = actual;
    }

    /// The kind that the object declares.
    GroupVersionKind actual() {
        return actual;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }
}

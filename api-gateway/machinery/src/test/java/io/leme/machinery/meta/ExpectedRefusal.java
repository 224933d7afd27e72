package io.leme.machinery.meta;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// Catches the [ApiException] that a test expects.
public final class ExpectedRefusal {
    private ExpectedRefusal() {}

    /// Fails the test unless the request is refused.
    public static ApiStatus refusalOf(ThrowingCallable request) {
        return assertThatExceptionOfType(ApiException.class).isThrownBy(request).actual().status();
    }
}

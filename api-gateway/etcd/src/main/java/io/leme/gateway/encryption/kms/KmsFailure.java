package io.leme.gateway.encryption.kms;

import com.google.common.base.CaseFormat;
import io.grpc.Status;
import io.leme.common.syntax.GoDuration;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Objects;

/// A call of a plugin has failed.
final class KmsFailure extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_DESCRIPTION_CHARS = 500;

    private final Status.Code code;

    KmsFailure(KmsEndpoint endpoint, Status status) {
        super(
                "rpc error: code = "
                        + nameOf(status.getCode())
                        + " desc = "
                        + describe(endpoint, status));
        code = status.getCode();
    }

    /// Whether the plugin rejected the request, as opposed to being unavailable or overloaded.
    boolean isRefusal() {
        return !EnumSet.of(
                        Status.Code.UNAVAILABLE,
                        Status.Code.DEADLINE_EXCEEDED,
                        Status.Code.CANCELLED,
                        Status.Code.ABORTED,
                        Status.Code.RESOURCE_EXHAUSTED)
                .contains(code);
    }

    /// The name of a code in Go.
    static String nameOf(Status.Code code) {
        if (code == Status.Code.OK) {
            return "OK";
        }
        return code == Status.Code.CANCELLED
                ? "Canceled"
                : CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, code.name());
    }

    private static String describe(KmsEndpoint endpoint, Status status) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "no answer on %s within %s"
                    .formatted(endpoint.socket(), GoDuration.format(endpoint.timeout().toNanos()));
        }
        String text = Objects.requireNonNullElse(status.getDescription(), "");
        return text.substring(0, Math.min(text.length(), MAX_DESCRIPTION_CHARS));
    }
}

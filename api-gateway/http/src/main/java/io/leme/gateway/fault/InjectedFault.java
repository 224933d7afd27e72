package io.leme.gateway.fault;

import io.leme.common.syntax.GoDuration;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import java.time.Duration;

/// A fault that a rule has picked for a target.
///
/// @param ordinal of the target among equal ones, from 1
record InjectedFault(
        ActiveRule rule, FaultType type, Duration duration, FaultTarget target, long ordinal) {
    /// Counts the fault and lists it in the status of its rule.
    ///
    /// @param effect what the client gets
    /// @return false if the rule is used up or deleted, so that the fault must not happen
    boolean inject(String effect) {
        return rule.record(
                "%s: %s (%s %d): %s"
                        .formatted(
                                type.text(),
                                target.describe(),
                                target.event().isPresent() ? "event" : "request",
                                ordinal,
                                effect));
    }

    /// Throws the error, unless the fault must not happen.
    void fail(String effect, ApiException error) {
        if (inject(effect)) {
            throw new ApiException(signed(error));
        }
    }

    /// The Status of an error, with the name of the rule.
    ApiStatus signed(ApiException error) {
        ApiStatus status = error.status();
        String message = "%s (injected by FaultRule %s)".formatted(status.message(), rule.name());
        return new ApiStatus(false, status.code(), status.reason(), message, status.details(), "");
    }

    String durationText() {
        return GoDuration.format(duration.toNanos());
    }

    /// The duration for fields that have whole seconds, and no zero.
    int seconds() {
        return (int) Math.max(1, Math.ceilDiv(duration.toMillis(), 1000));
    }
}

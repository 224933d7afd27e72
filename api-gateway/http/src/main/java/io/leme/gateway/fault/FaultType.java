package io.leme.gateway.fault;

import io.leme.gateway.registry.ResourceDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The values of `spec.fault`.
enum FaultType {
    CONFLICT("Conflict", "update", "patch", "delete"),
    TOO_MANY_REQUESTS("TooManyRequests"),
    INTERNAL_ERROR("InternalError"),
    DELAY("Delay"),
    TIMEOUT_AFTER_WRITE(
            "TimeoutAfterWrite", "create", "update", "patch", "delete", "deletecollection"),
    STALE_READ("StaleRead", "get", "list"),
    WATCH_LAG("WatchLag", "watch"),
    WATCH_BREAK("WatchBreak", "watch"),
    WATCH_EXPIRED("WatchExpired", "watch"),
    LOST_LEASE("LostLease", "update", "patch"),
    /// See [ChaosMix].
    CHAOS("Chaos");

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<String> verbs;

    /// @param verbs that can have the fault; none for all
    FaultType(String text, String... verbs) {
        this.text = text;
        this.verbs = verbs.length == 0 ? ResourceDefinition.ALL_VERBS : List.of(verbs);
    }

    String text() {
        return text;
    }

    List<String> verbs() {
        return verbs;
    }

    /// Empty if the fault has no duration.
    Optional<Duration> defaultDuration() {
        return switch (this) {
            case TOO_MANY_REQUESTS, DELAY, WATCH_LAG -> Optional.of(Duration.ofSeconds(1));
            case WATCH_EXPIRED -> Optional.of(Duration.ZERO);
            case LOST_LEASE -> Optional.of(Duration.ofSeconds(15));
            case CONFLICT, INTERNAL_ERROR, TIMEOUT_AFTER_WRITE, STALE_READ, WATCH_BREAK, CHAOS ->
                    Optional.empty();
        };
    }
}

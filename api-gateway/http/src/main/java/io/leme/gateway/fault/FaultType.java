package io.leme.gateway.fault;

import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.view.ApiEnum;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The values of `spec.fault`.
enum FaultType implements ApiEnum {
    CONFLICT("update", "patch", "delete"),
    TOO_MANY_REQUESTS,
    INTERNAL_ERROR,
    DELAY,
    TIMEOUT_AFTER_WRITE("create", "update", "patch", "delete", "deletecollection"),
    STALE_READ("get", "list"),
    WATCH_LAG("watch"),
    WATCH_BREAK("watch"),
    WATCH_EXPIRED("watch"),
    LOST_LEASE("update", "patch"),
    /// See [ActiveRule.ChaosMix].
    CHAOS;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<String> verbs;

    /// @param verbs that can have the fault; none for all
    FaultType(String... verbs) {
        this.verbs = verbs.length == 0 ? ResourceDefinition.ALL_VERBS : List.of(verbs);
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

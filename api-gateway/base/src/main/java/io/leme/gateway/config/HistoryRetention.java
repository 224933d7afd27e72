package io.leme.gateway.config;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/// How much history the store keeps beyond the window of the ordinary API. The tighter limit wins.
///
/// @param time how far it reaches back; empty if only the size limits it
/// @param bytes of the keys and values that it holds; empty if only the time limits it
public record HistoryRetention(Optional<Duration> time, OptionalLong bytes) {
    public static final HistoryRetention OFF =
            new HistoryRetention(Optional.empty(), OptionalLong.empty());

    public HistoryRetention {
        if (!time.map(Duration::isPositive).orElse(true) || bytes.orElse(1) <= 0) {
            throw new IllegalArgumentException("the limits of a history must be positive");
        }
    }

    public boolean isOn() {
        return time.isPresent() || bytes.isPresent();
    }
}

package io.leme.bench.verify.gateway;

import java.util.Map;
import java.util.Optional;

/// A write or a deletion that the store has committed.
///
/// @param nanos when the recorder has heard of it
/// @param state what the checks need of the object; empty for a deletion
record StoredChange<T>(long revision, long nanos, String name, Optional<T> state) {
    /// Applies it to the states of all objects.
    void applyTo(Map<String, T> states) {
        state.ifPresentOrElse(present -> states.put(name, present), () -> states.remove(name));
    }
}

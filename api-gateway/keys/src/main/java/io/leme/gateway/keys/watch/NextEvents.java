package io.leme.gateway.keys.watch;

import java.util.List;

/// What a watcher gets next.
public sealed interface NextEvents {
    /// Whole revisions, in order; perhaps none.
    ///
    /// @param revision up to which the watcher has all its events with these
    record Events(List<KeyEvent> events, long revision) implements NextEvents {}

    /// The events that the watcher needs are gone, and it has to end.
    ///
    /// @param revision the first from which a new watcher can start
    record Compacted(long revision) implements NextEvents {}
}

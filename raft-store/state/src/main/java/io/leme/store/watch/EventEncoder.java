package io.leme.store.watch;

import io.leme.store.mvcc.revision.Event;

/// Encodes an event for a message.
@FunctionalInterface
public interface EventEncoder {
    byte[] encode(Event event, boolean withPrevious);

    /// The number of bytes that [#encode] returns.
    default int length(Event event, boolean withPrevious) {
        return encode(event, withPrevious).length;
    }
}

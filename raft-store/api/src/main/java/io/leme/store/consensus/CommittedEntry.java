package io.leme.store.consensus;

import java.nio.ByteBuffer;

/// An entry of the log that is committed.
///
/// @param envelopes its encoded envelopes; empty for an entry of the log itself. Readers must not
///   move its position.
public record CommittedEntry(LogPosition position, ByteBuffer envelopes) {
    public void applyTo(ReplicatedState state) {
        if (envelopes.hasRemaining()) {
            state.apply(position, envelopes.duplicate());
        } else {
            state.advance(position);
        }
    }
}

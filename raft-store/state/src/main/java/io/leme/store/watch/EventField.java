package io.leme.store.watch;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.Event;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An event as a part of a message. One with large values is not encoded here: each receiver writes
/// it into its own buffer.
///
/// Threads: any.
public final class EventField {
    private static final int LARGE_BYTES = 2048;

    private final EventEncoder encoder;
    private final Bytes key;
    private final int length;

    /// It has a previous value only if that belongs into the message.
    private final @Nullable Event event;

    private final byte @Nullable [] bytes;

    EventField(Event event, Bytes key, boolean withPrevious, EventEncoder encoder) {
        this.encoder = encoder;
        this.key = key;
        if (EncodedEvent.valueBytes(event, withPrevious) >= LARGE_BYTES) {
            this.event =
                    withPrevious ? event : new Event(event.kind(), event.kv(), Optional.empty());
            this.bytes = null;
            this.length = encoder.length(event, withPrevious);
        } else {
            byte[] encoded = encoder.encode(event, withPrevious);
            this.event = null;
            this.bytes = encoded;
            this.length = encoded.length;
        }
    }

    /// The stored key, also if the event is encoded without the prefix of its space.
    public Bytes key() {
        return key;
    }

    public int length() {
        return length;
    }

    /// Null if the event is encoded already.
    public @Nullable Event event() {
        return event;
    }

    /// Callers must not modify them.
    public byte[] bytes() {
        return bytes != null ? bytes : encoder.encode(Objects.requireNonNull(event), true);
    }
}

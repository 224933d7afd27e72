package io.leme.store.watch.event;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.ValueTable;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An event as a part of a message. One with a large value is encoded only when a connection needs
/// its bytes, so a client in this process gets the value without a copy.
///
/// Threads: any.
public final class EventField {
    private final EventEncoder encoder;
    private final Bytes key;
    private final int length;

    /// Until it is encoded; it has a previous value only if that belongs into the message.
    private volatile @Nullable Event event;

    private volatile byte @Nullable [] bytes;

    EventField(Event event, boolean withPrevious, EventEncoder encoder) {
        this.encoder = encoder;
        this.key = event.kv().key();
        if (ValueTable.isLarge(event.kv().value())) {
            this.event =
                    withPrevious ? event : new Event(event.kind(), event.kv(), Optional.empty());
            this.length = encoder.length(event, withPrevious);
        } else {
            byte[] encoded = encoder.encode(event, withPrevious);
            this.bytes = encoded;
            this.length = encoded.length;
        }
    }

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
        byte[] known = bytes;
        return known == null ? encode() : known;
    }

    private synchronized byte[] encode() {
        Event pending = event;
        if (pending != null) {
            bytes = encoder.encode(pending, true);
            event = null;
        }
        return Objects.requireNonNull(bytes);
    }
}

package io.leme.store.watch;

import io.leme.store.mvcc.revision.Event;
import org.jspecify.annotations.Nullable;

/// An event that is encoded on first use, once for all watchers that receive it.
///
/// Threads: one; others only get its fields.
public final class EncodedEvent {
    private final Event event;
    private @Nullable EventField plain;
    private @Nullable EventField withPrevious;

    public EncodedEvent(Event event) {
        this.event = event;
    }

    public Event event() {
        return event;
    }

    EventField encoded(EventEncoder encoder, boolean previous) {
        EventField known = previous ? withPrevious : plain;
        if (known != null) {
            return known;
        }

        EventField fresh = new EventField(event, previous, encoder);
        if (previous) {
            withPrevious = fresh;
        } else {
            plain = fresh;
        }
        return fresh;
    }
}

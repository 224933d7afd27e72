package io.leme.store.watch;

import io.leme.store.base.Bytes;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.RevisionEvents;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An event that is encoded on first use, once for all watchers that receive it.
///
/// Threads: one; others only get its fields.
public final class EncodedEvent {
    private static final int OVERHEAD_BYTES = 128;

    private final Event event;
    private final Bytes storedKey;
    private @Nullable TenantSpace space;
    private @Nullable EncodedEvent inSpace;
    private @Nullable EventField plain;
    private @Nullable EventField withPrevious;

    public EncodedEvent(Event event) {
        this(event, event.kv().key());
    }

    private EncodedEvent(Event event, Bytes storedKey) {
        this.event = event;
        this.storedKey = storedKey;
    }

    /// The event as the watchers of a selection see it.
    EncodedEvent seenBy(EventSelection selection) {
        TenantSpace wanted = selection.space();
        if (wanted == null) {
            return this;
        }
        if (inSpace == null || !Objects.equals(wanted, space)) {
            space = wanted;
            inSpace = new EncodedEvent(wanted.local(event), storedKey);
        }
        return inSpace;
    }

    public Event event() {
        return event;
    }

    EventField encoded(EventEncoder encoder, boolean previous) {
        EventField known = previous ? withPrevious : plain;
        if (known != null) {
            return known;
        }

        EventField fresh = new EventField(event, storedKey, previous, encoder);
        if (previous) {
            withPrevious = fresh;
        } else {
            plain = fresh;
        }
        return fresh;
    }

    /// Whether an event of `revision` may have a previous value that apply has not read.
    static boolean lacksPrevious(Event event, RevisionEvents revision) {
        return revision.lacksPrevious()
                && event.previous().isEmpty()
                && event.kv().createRevision() != revision.revision();
    }

    static long heapBytes(RevisionEvents revision) {
        long bytes = 0;
        for (Event event : revision.events()) {
            bytes += heapBytes(event);
        }
        return bytes;
    }

    static long heapBytes(Event event) {
        return OVERHEAD_BYTES + event.kv().key().length() + valueBytes(event, true);
    }

    static long valueBytes(Event event, boolean withPrevious) {
        VersionedKeyValue previous = withPrevious ? event.previous().orElse(null) : null;
        return event.kv().value().length() + (previous == null ? 0L : previous.value().length());
    }
}

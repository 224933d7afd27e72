package io.leme.store.watch.event;

import java.util.ArrayList;
import java.util.List;

/// The encoded events of one message, shared by all watchers that receive the same ones.
public final class EventBatch {
    private final List<EventField> fields;
    private final int bytes;

    EventBatch(List<EventField> fields) {
        this.fields = List.copyOf(fields);
        this.bytes = fields.stream().mapToInt(EventField::length).sum();
    }

    public List<EventField> fields() {
        return fields;
    }

    /// The encoded events in order. Callers must not modify them.
    public List<byte[]> encoded() {
        return fields.stream().map(EventField::bytes).toList();
    }

    public int bytes() {
        return bytes;
    }

    /// Splits the events into batches below `limit` bytes, or of a single event.
    public List<EventBatch> pieces(int limit) {
        List<EventBatch> pieces = new ArrayList<>();
        List<EventField> piece = new ArrayList<>();
        int size = 0;
        for (EventField event : fields) {
            if (!piece.isEmpty() && size + event.length() >= limit) {
                pieces.add(new EventBatch(piece));
                piece = new ArrayList<>();
                size = 0;
            }
            piece.add(event);
            size += event.length();
        }
        pieces.add(new EventBatch(piece));
        return pieces;
    }
}

package io.leme.store.watch;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The encoded events of one message, shared by all watchers that receive the same ones.
public final class EventBatch {
    private static final int MAX_JOINED_BYTES = 16 << 10;

    /// The objects around each further event.
    private static final int FIELD_OVERHEAD = 96;

    private final List<EventField> fields;
    private final int bytes;
    private volatile byte @Nullable [] joined;

    EventBatch(List<EventField> fields) {
        this.fields = List.copyOf(fields);
        int sum = 0;
        for (EventField field : fields) {
            sum += field.length();
        }
        this.bytes = sum;
    }

    public List<EventField> fields() {
        return fields;
    }

    /// Joins small events into one array, so that they are written to each watcher in one call.
    public void join() {
        if (isJoinable()) {
            ByteBuffer all = ByteBuffer.allocate(bytes);
            fields.forEach(field -> all.put(field.bytes()));
            joined = all.array();
        }
    }

    private boolean isJoinable() {
        boolean isOneArray = fields.size() == 1 && fields.getFirst().event() == null;
        return !isOneArray && bytes <= MAX_JOINED_BYTES;
    }

    /// The memory of the events, with the copy that [#join] may make while they are queued.
    public int retainedBytes() {
        return (isJoinable() ? 2 * bytes : bytes) + FIELD_OVERHEAD * (fields.size() - 1);
    }

    /// Null unless the events were joined. Callers must not modify it.
    public byte @Nullable [] joined() {
        return joined;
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

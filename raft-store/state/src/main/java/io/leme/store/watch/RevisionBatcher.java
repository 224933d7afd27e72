package io.leme.store.watch;

import java.util.ArrayList;
import java.util.List;

/// Groups the events of a selection into messages of whole revisions.
public final class RevisionBatcher {
    /// Revisions are combined into one message up to this size.
    static final int MESSAGE_BYTES = 512 * 1024;

    private final EventEncoder encoder;
    private final boolean withPrevious;
    private final List<Piece> pieces = new ArrayList<>(1);
    private final List<EventField> open = new ArrayList<>(1);
    private long openBytes;
    private long openFirst;
    private long openLast;

    /// The events of revisions `first` to `last`, for one message.
    public record Piece(long first, long last, EventBatch events) {}

    public RevisionBatcher(EventEncoder encoder, boolean withPrevious) {
        this.encoder = encoder;
        this.withPrevious = withPrevious;
    }

    public void add(long revision, EncodedEvent event) {
        EventField encoded = event.encoded(encoder, withPrevious);
        if (revision != openLast && openBytes + encoded.length() > MESSAGE_BYTES) {
            split();
        }
        if (open.isEmpty()) {
            openFirst = revision;
        }
        open.add(encoded);
        openBytes += encoded.length();
        openLast = revision;
    }

    /// Returns the messages with everything that was added.
    public List<Piece> pieces() {
        split();
        return pieces;
    }

    /// Events that are added from now on go into another message.
    public void split() {
        if (open.isEmpty()) {
            return;
        }
        pieces.add(new Piece(openFirst, openLast, new EventBatch(open)));
        open.clear();
        openBytes = 0;
    }
}

package io.leme.gateway.keys.watch;

import io.leme.client.grpc.convert.ByteStringConverter;
import io.leme.client.kv.ByteSequence;
import io.leme.client.watch.WatchEvent;
import io.leme.gateway.http.Message;
import io.leme.gateway.keys.store.KeyTranslation;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A change of a key as its namespace sees it, and its encodings, which all watchers share.
///
/// Threads: any. Two of them may encode the same form, with equal results.
public final class KeyEvent {
    /// The objects around the key and the values.
    private static final int OVERHEAD_BYTES = 512;

    private final Event event;
    private final ByteSequence key;
    private final @Nullable Message[] encoded = new Message[Form.values().length];

    /// How an event is sent.
    public enum Form {
        GRPC,
        GRPC_WITH_PREVIOUS,
        JSON,
        JSON_WITH_PREVIOUS;

        boolean hasPrevious() {
            return this == GRPC_WITH_PREVIOUS || this == JSON_WITH_PREVIOUS;
        }
    }

    /// @param stored of a key of an application
    KeyEvent(WatchEvent stored, KeyTranslation translation) {
        var wire =
                Event.newBuilder()
                        .setType(
                                stored.type() == WatchEvent.Type.PUT
                                        ? Event.EventType.PUT
                                        : Event.EventType.DELETE)
                        .setKv(wire(stored.kv()));
        io.leme.client.kv.KeyValue previous = stored.previous();
        this.event =
                translation.local(
                        (previous == null ? wire : wire.setPrevKv(wire(previous))).build());
        this.key = ByteStringConverter.fromWire(event.getKv().getKey());
    }

    public KeyValue kv() {
        return event.getKv();
    }

    public long revision() {
        return event.getKv().getModRevision();
    }

    public boolean isDelete() {
        return event.getType() == Event.EventType.DELETE;
    }

    /// @param encoder gets the event with a previous value only if the form has one
    @SuppressWarnings("EnumOrdinal") // Only an index, which is never stored.
    public Message encoded(Form form, Function<Event, Message> encoder) {
        Message known = encoded[form.ordinal()];
        if (known == null) {
            known =
                    encoder.apply(
                            form.hasPrevious() ? event : event.toBuilder().clearPrevKv().build());
            encoded[form.ordinal()] = known;
        }
        return known;
    }

    /// The keys and values that have yet to be encoded for a form.
    @SuppressWarnings("EnumOrdinal")
    public Stream<KeyValue> unencoded(Form form) {
        if (encoded[form.ordinal()] != null) {
            return Stream.empty();
        }
        return form.hasPrevious() ? Stream.of(kv(), event.getPrevKv()) : Stream.of(kv());
    }

    ByteSequence key() {
        return key;
    }

    /// An estimate of its memory, with an encoding.
    long bytes() {
        return OVERHEAD_BYTES
                + 2L * (key.size() + kv().getValue().size() + event.getPrevKv().getValue().size());
    }

    private static KeyValue wire(io.leme.client.kv.KeyValue kv) {
        return KeyValue.newBuilder()
                .setKey(ByteStringConverter.toWire(kv.key()))
                .setValue(ByteStringConverter.toWire(kv.value()))
                .setCreateRevision(kv.createRevision())
                .setModRevision(kv.modRevision())
                .setVersion(kv.version())
                .setLease(kv.lease())
                .build();
    }
}

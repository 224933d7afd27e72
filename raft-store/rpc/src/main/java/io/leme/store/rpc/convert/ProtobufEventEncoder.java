package io.leme.store.rpc.convert;

import static io.leme.wire.rpc.WatchResponse.EVENTS_FIELD_NUMBER;

import com.google.protobuf.CodedOutputStream;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.watch.EventEncoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/// Encodes events as they are in a WatchResponse, each with its field tag, so that responses are
/// concatenated from encoded events.
public final class ProtobufEventEncoder implements EventEncoder {
    @Override
    public byte[] encode(Event event, boolean withPrevious) {
        io.leme.wire.kv.Event message = message(event, withPrevious);
        byte[] bytes = new byte[CodedOutputStream.computeMessageSize(EVENTS_FIELD_NUMBER, message)];
        write(message, CodedOutputStream.newInstance(bytes));
        return bytes;
    }

    /// Encodes an event with the previous value that it has.
    ///
    /// @param target has exactly its [#length] left
    public static void encodeTo(ByteBuffer target, Event event) {
        write(message(event, true), CodedOutputStream.newInstance(target));
    }

    @Override
    public int length(Event event, boolean withPrevious) {
        return CodedOutputStream.computeMessageSize(
                EVENTS_FIELD_NUMBER, message(event, withPrevious));
    }

    /// Shares the arrays of keys and values.
    public static io.leme.wire.kv.Event message(Event event, boolean withPrevious) {
        io.leme.wire.kv.Event.Builder message =
                io.leme.wire.kv.Event.newBuilder()
                        .setType(
                                switch (event.kind()) {
                                    case PUT -> io.leme.wire.kv.Event.EventType.PUT;
                                    case DELETE -> io.leme.wire.kv.Event.EventType.DELETE;
                                })
                        .setKv(ResponseConverter.keyValue(event.kv()));
        if (withPrevious) {
            event.previous().ifPresent(kv -> message.setPrevKv(ResponseConverter.keyValue(kv)));
        }
        return message.build();
    }

    private static void write(io.leme.wire.kv.Event message, CodedOutputStream output) {
        try {
            output.writeMessage(EVENTS_FIELD_NUMBER, message);
            output.checkNoSpaceLeft();
        } catch (IOException impossible) {
            throw new UncheckedIOException("a buffer of the right size has room", impossible);
        }
    }
}

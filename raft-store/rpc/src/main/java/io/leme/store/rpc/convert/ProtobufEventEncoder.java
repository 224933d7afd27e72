package io.leme.store.rpc.convert;

import static io.leme.wire.kv.Event.KV_FIELD_NUMBER;
import static io.leme.wire.kv.Event.PREV_KV_FIELD_NUMBER;
import static io.leme.wire.kv.Event.TYPE_FIELD_NUMBER;
import static io.leme.wire.rpc.WatchResponse.EVENTS_FIELD_NUMBER;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.leme.store.base.Bytes;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.watch.EventEncoder;
import io.leme.wire.kv.Event.EventType;
import io.leme.wire.kv.KeyValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/// Encodes events as they are in a WatchResponse, each with its field tag, so that responses are
/// concatenated from encoded events. It writes the fields itself, because a large event is encoded
/// once for each watcher, and generated messages would be garbage each time.
public final class ProtobufEventEncoder implements EventEncoder {
    @Override
    public byte[] encode(Event event, boolean withPrevious) {
        byte[] bytes = new byte[length(event, withPrevious)];
        write(event, withPrevious, CodedOutputStream.newInstance(bytes));
        return bytes;
    }

    /// Encodes an event with the previous value that it has.
    ///
    /// @param target has exactly its [#length] left
    public static void encodeTo(ByteBuffer target, Event event) {
        write(event, true, CodedOutputStream.newInstance(target));
    }

    @Override
    public int length(Event event, boolean withPrevious) {
        return fieldSize(eventSize(event, withPrevious));
    }

    /// Shares the arrays of keys and values.
    public static io.leme.wire.kv.Event message(Event event, boolean withPrevious) {
        io.leme.wire.kv.Event.Builder message =
                io.leme.wire.kv.Event.newBuilder()
                        .setType(type(event))
                        .setKv(ResponseConverter.keyValue(event.kv()));
        if (withPrevious) {
            event.previous().ifPresent(kv -> message.setPrevKv(ResponseConverter.keyValue(kv)));
        }
        return message.build();
    }

    private static void write(Event event, boolean withPrevious, CodedOutputStream output) {
        try {
            output.writeTag(EVENTS_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            output.writeUInt32NoTag(eventSize(event, withPrevious));
            writeNumber(TYPE_FIELD_NUMBER, type(event).getNumber(), output);
            writeKeyValue(KV_FIELD_NUMBER, event.kv(), output);
            if (withPrevious && event.previous().isPresent()) {
                writeKeyValue(PREV_KV_FIELD_NUMBER, event.previous().get(), output);
            }
            output.checkNoSpaceLeft();
        } catch (IOException impossible) {
            throw new UncheckedIOException("a buffer of the right size has room", impossible);
        }
    }

    private static EventType type(Event event) {
        return switch (event.kind()) {
            case PUT -> EventType.PUT;
            case DELETE -> EventType.DELETE;
        };
    }

    private static void writeKeyValue(int field, VersionedKeyValue kv, CodedOutputStream output)
            throws IOException {
        output.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        output.writeUInt32NoTag(keyValueSize(kv));
        writeBytes(KeyValue.KEY_FIELD_NUMBER, kv.key(), output);
        writeNumber(KeyValue.CREATE_REVISION_FIELD_NUMBER, kv.createRevision(), output);
        writeNumber(KeyValue.MOD_REVISION_FIELD_NUMBER, kv.modRevision(), output);
        writeNumber(KeyValue.VERSION_FIELD_NUMBER, kv.version(), output);
        writeBytes(KeyValue.VALUE_FIELD_NUMBER, kv.value(), output);
        writeNumber(KeyValue.LEASE_FIELD_NUMBER, kv.lease(), output);
    }

    private static void writeBytes(int field, Bytes bytes, CodedOutputStream output)
            throws IOException {
        if (!bytes.isEmpty()) {
            ByteBuffer shared = bytes.unsafeBuffer();
            output.writeByteArray(
                    field,
                    shared.array(),
                    shared.arrayOffset() + shared.position(),
                    bytes.length());
        }
    }

    public static void writeNumber(int field, long number, CodedOutputStream output)
            throws IOException {
        if (number != 0) {
            output.writeInt64(field, number);
        }
    }

    private static int eventSize(Event event, boolean withPrevious) {
        int size = numberSize(type(event).getNumber()) + fieldSize(keyValueSize(event.kv()));
        return withPrevious && event.previous().isPresent()
                ? size + fieldSize(keyValueSize(event.previous().get()))
                : size;
    }

    private static int keyValueSize(VersionedKeyValue kv) {
        return bytesSize(kv.key().length())
                + numberSize(kv.createRevision())
                + numberSize(kv.modRevision())
                + numberSize(kv.version())
                + bytesSize(kv.value().length())
                + numberSize(kv.lease());
    }

    /// Empty fields are not encoded.
    public static int bytesSize(int length) {
        return length == 0 ? 0 : fieldSize(length);
    }

    /// Each tag takes one byte, because all field numbers are below 16.
    public static int fieldSize(int length) {
        return 1 + CodedOutputStream.computeUInt32SizeNoTag(length) + length;
    }

    public static int numberSize(long number) {
        return number == 0 ? 0 : 1 + CodedOutputStream.computeInt64SizeNoTag(number);
    }
}

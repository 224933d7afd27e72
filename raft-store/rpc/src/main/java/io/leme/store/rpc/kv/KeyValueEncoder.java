package io.leme.store.rpc.kv;

import static io.leme.store.rpc.convert.ProtobufEventEncoder.bytesSize;
import static io.leme.store.rpc.convert.ProtobufEventEncoder.fieldSize;
import static io.leme.store.rpc.convert.ProtobufEventEncoder.numberSize;
import static io.leme.store.rpc.convert.ProtobufEventEncoder.writeNumber;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.RangeResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/// Encodes the keys and values of a range as they are in a RangeResponse, each when it is found.
///
/// Threads: one at a time.
abstract class KeyValueEncoder implements KeySink {
    @Override
    public void take(
            Bytes key,
            ByteBuffer value,
            long createRevision,
            long modRevision,
            long version,
            long lease) {
        int bytes =
                bytesSize(key.length())
                        + bytesSize(value.remaining())
                        + numberSize(createRevision)
                        + numberSize(modRevision)
                        + numberSize(version)
                        + numberSize(lease);

        try {
            CodedOutputStream output = outputFor(fieldSize(bytes));
            output.writeTag(RangeResponse.KVS_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            output.writeUInt32NoTag(bytes);
            write(output, KeyValue.KEY_FIELD_NUMBER, ByteBuffer.wrap(key.unsafeArray()));
            writeNumber(KeyValue.CREATE_REVISION_FIELD_NUMBER, createRevision, output);
            writeNumber(KeyValue.MOD_REVISION_FIELD_NUMBER, modRevision, output);
            writeNumber(KeyValue.VERSION_FIELD_NUMBER, version, output);
            write(output, KeyValue.VALUE_FIELD_NUMBER, value);
            writeNumber(KeyValue.LEASE_FIELD_NUMBER, lease, output);
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /// The output for the next key, which takes `bytes`.
    abstract CodedOutputStream outputFor(int bytes);

    private static void write(CodedOutputStream output, int field, ByteBuffer bytes)
            throws IOException {
        if (bytes.hasRemaining()) {
            output.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            output.writeUInt32NoTag(bytes.remaining());
            output.write(bytes);
        }
    }
}

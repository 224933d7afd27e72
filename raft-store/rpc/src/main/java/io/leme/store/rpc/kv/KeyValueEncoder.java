package io.leme.store.rpc.kv;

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
                sizeOfBytes(KeyValue.KEY_FIELD_NUMBER, key.length())
                        + sizeOfBytes(KeyValue.VALUE_FIELD_NUMBER, value.remaining())
                        + sizeOfNumber(KeyValue.CREATE_REVISION_FIELD_NUMBER, createRevision)
                        + sizeOfNumber(KeyValue.MOD_REVISION_FIELD_NUMBER, modRevision)
                        + sizeOfNumber(KeyValue.VERSION_FIELD_NUMBER, version)
                        + sizeOfNumber(KeyValue.LEASE_FIELD_NUMBER, lease);
        int fieldBytes =
                CodedOutputStream.computeTagSize(RangeResponse.KVS_FIELD_NUMBER)
                        + CodedOutputStream.computeUInt32SizeNoTag(bytes)
                        + bytes;
        try {
            CodedOutputStream output = outputFor(fieldBytes);
            output.writeTag(RangeResponse.KVS_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            output.writeUInt32NoTag(bytes);
            write(output, KeyValue.KEY_FIELD_NUMBER, ByteBuffer.wrap(key.unsafeArray()));
            write(output, KeyValue.CREATE_REVISION_FIELD_NUMBER, createRevision);
            write(output, KeyValue.MOD_REVISION_FIELD_NUMBER, modRevision);
            write(output, KeyValue.VERSION_FIELD_NUMBER, version);
            write(output, KeyValue.VALUE_FIELD_NUMBER, value);
            write(output, KeyValue.LEASE_FIELD_NUMBER, lease);
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /// The output for the next key, which takes `bytes`.
    abstract CodedOutputStream outputFor(int bytes);

    /// Empty fields are not encoded.
    private static int sizeOfBytes(int field, int length) {
        return length == 0
                ? 0
                : CodedOutputStream.computeTagSize(field)
                        + CodedOutputStream.computeUInt32SizeNoTag(length)
                        + length;
    }

    private static int sizeOfNumber(int field, long number) {
        return number == 0 ? 0 : CodedOutputStream.computeInt64Size(field, number);
    }

    private static void write(CodedOutputStream output, int field, ByteBuffer bytes)
            throws IOException {
        if (bytes.hasRemaining()) {
            output.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            output.writeUInt32NoTag(bytes.remaining());
            output.write(bytes);
        }
    }

    private static void write(CodedOutputStream output, int field, long number) throws IOException {
        if (number != 0) {
            output.writeInt64(field, number);
        }
    }
}

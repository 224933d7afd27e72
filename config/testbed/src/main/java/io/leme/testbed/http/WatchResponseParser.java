package io.leme.testbed.http;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;

/// Reads the needed fields of watch responses without creating protobuf messages, because at a
/// million events a second that cost would distort the measurement.
final class WatchResponseParser {
    private final EventReader reader;

    int created;
    int canceled;
    int events;

    interface EventReader {
        /// @param sentNanos the first 8 bytes of the value; 0 if it is shorter
        void read(long revision, long sentNanos);
    }

    WatchResponseParser(EventReader reader) {
        this.reader = reader;
    }

    /// Reads a `WatchResponse`, and adds it to the counts.
    ///
    /// @throws IOException if the bytes are not a valid message
    void read(CodedInputStream in) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case WatchResponse.CREATED_FIELD_NUMBER -> created += in.readBool() ? 1 : 0;
                case WatchResponse.CANCELED_FIELD_NUMBER -> canceled += in.readBool() ? 1 : 0;
                case WatchResponse.EVENTS_FIELD_NUMBER -> readEvent(in);
                default -> in.skipField(tag);
            }
        }
    }

    private void readEvent(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == Event.KV_FIELD_NUMBER) {
                readKeyValue(in);
            } else {
                in.skipField(tag);
            }
        }
        in.popLimit(outer);
        events++;
    }

    private void readKeyValue(CodedInputStream in) throws IOException {
        long revision = 0;
        long sentNanos = 0;
        int outer = in.pushLimit(in.readRawVarint32());
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case KeyValue.MOD_REVISION_FIELD_NUMBER -> revision = in.readInt64();
                case KeyValue.VALUE_FIELD_NUMBER -> sentNanos = readStamp(in);
                default -> in.skipField(tag);
            }
        }
        in.popLimit(outer);
        reader.read(revision, sentNanos);
    }

    private static long readStamp(CodedInputStream in) throws IOException {
        int bytes = in.readRawVarint32();
        long stamp = bytes < Long.BYTES ? 0 : Long.reverseBytes(in.readRawLittleEndian64());
        in.skipRawBytes(bytes < Long.BYTES ? bytes : bytes - Long.BYTES);
        return stamp;
    }
}

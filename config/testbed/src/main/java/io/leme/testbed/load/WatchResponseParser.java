package io.leme.testbed.load;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.util.Arrays;

/// Reads the needed fields of a watch response without creating the protobuf message, because at a
/// million events a second that cost would distort the measurement.
///
/// For each event it has the mod revision and the send time ([WatchLoad]) or 0. One parser reads
/// one response after the other.
public final class WatchResponseParser {
    private static final long[] NONE = {};

    private boolean created;
    private boolean canceled;
    private long headerRevision;
    private int events;
    private long[] revisions = NONE;
    private long[] stamps = NONE;

    public boolean created() {
        return created;
    }

    boolean canceled() {
        return canceled;
    }

    public long headerRevision() {
        return headerRevision;
    }

    public int events() {
        return events;
    }

    public long revision(int event) {
        return revisions[event];
    }

    long sentNanos(int event) {
        return stamps[event];
    }

    /// Resets the parser and reads a `WatchResponse` of `length` bytes.
    ///
    /// @throws IOException if the bytes are not a valid message
    void read(byte[] source, int offset, int length) throws IOException {
        created = false;
        canceled = false;
        headerRevision = 0;
        events = 0;
        read(CodedInputStream.newInstance(source, offset, length));
    }

    private void read(CodedInputStream in) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case WatchResponse.HEADER_FIELD_NUMBER -> readHeader(in);
                case WatchResponse.CREATED_FIELD_NUMBER -> created = in.readBool();
                case WatchResponse.CANCELED_FIELD_NUMBER -> canceled = in.readBool();
                case WatchResponse.EVENTS_FIELD_NUMBER -> readEvent(in);
                default -> in.skipField(tag);
            }
        }
    }

    private void readHeader(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == ResponseHeader.REVISION_FIELD_NUMBER) {
                headerRevision = in.readInt64();
            } else {
                in.skipField(tag);
            }
        }
        in.popLimit(outer);
    }

    private void readEvent(CodedInputStream in) throws IOException {
        if (events == revisions.length) {
            int room = Math.max(1, 2 * events);
            revisions = Arrays.copyOf(revisions, room);
            stamps = Arrays.copyOf(stamps, room);
        }
        revisions[events] = 0;
        stamps[events] = 0;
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
        int outer = in.pushLimit(in.readRawVarint32());
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case KeyValue.MOD_REVISION_FIELD_NUMBER -> revisions[events] = in.readInt64();
                case KeyValue.VALUE_FIELD_NUMBER -> readStamp(in);
                default -> in.skipField(tag);
            }
        }
        in.popLimit(outer);
    }

    private void readStamp(CodedInputStream in) throws IOException {
        int bytes = in.readRawVarint32();
        if (bytes < Long.BYTES) {
            in.skipRawBytes(bytes);
            return;
        }
        stamps[events] = Long.reverseBytes(in.readRawLittleEndian64());
        in.skipRawBytes(bytes - Long.BYTES);
    }
}

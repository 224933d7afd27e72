package io.leme.store.rpc.watch;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.grpc.MethodDescriptor;
import io.leme.store.base.ArrayOutput;
import io.leme.store.base.Bytes;
import io.leme.store.base.CountingOutput;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.rpc.convert.ProtobufEventEncoder;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.rpc.http2.MessageStream;
import io.leme.store.watch.EventField;
import io.leme.store.watch.WatchMessage;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchResponse;
import io.netty.buffer.ByteBuf;
import java.io.InputStream;

/// Encodes watch messages as WatchResponses.
final class WatchResponseMarshaller implements MethodDescriptor.Marshaller<WatchMessage> {
    private static final int HEADER =
            WatchResponse.HEADER_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int WATCH_ID =
            WatchResponse.WATCH_ID_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_VARINT;
    private static final int FRAGMENT =
            WatchResponse.FRAGMENT_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_VARINT;
    private static final int MAX_OTHER_BYTES = 16;

    private final ResponseHeaderFactory headers;

    /// The header of the last events, which are usually sent to many watchers in a row.
    private volatile EncodedHeader last = new EncodedHeader(-1, -1, Bytes.EMPTY);

    private record EncodedHeader(long revision, long term, Bytes field) {}

    WatchResponseMarshaller(ResponseHeaderFactory headers) {
        this.headers = headers;
    }

    /// gRPC's in-process transport hands the response to its client without encoding it.
    @Override
    public InputStream stream(WatchMessage message) {
        return WatchGrpc.getWatchMethod().streamResponse(response(message));
    }

    /// The approximate number of bytes that [#write] adds: a new term in the header may change it.
    int length(WatchMessage message) {
        return message instanceof WatchMessage.Events events
                ? header(events.revision()).length() + lengthWithoutHeader(events)
                : response(message).getSerializedSize();
    }

    private static int lengthWithoutHeader(WatchMessage.Events events) {
        long id = events.watchId();
        int idBytes = id == 0 ? 0 : 1 + CountingOutput.varintSize(id);
        return idBytes + (events.moreOfRevision() ? 2 : 0) + events.batch().bytes();
    }

    /// Appends the message to `stream`. Has to be called on its event loop.
    void write(WatchMessage message, MessageStream stream) {
        if (!(message instanceof WatchMessage.Events events)) {
            byte[] whole = response(message).toByteArray();
            stream.message(whole.length).writeBytes(whole);
            return;
        }
        Bytes header = header(events.revision());
        long id = events.watchId();
        ByteBuf target = stream.message(header.length() + lengthWithoutHeader(events));
        target.writeBytes(header.unsafeArray());
        if (id != 0) {
            target.writeByte(WATCH_ID);
            writeVarint(target, id);
        }
        if (events.moreOfRevision()) {
            target.writeByte(FRAGMENT).writeByte(1);
        }
        byte[] joined = events.batch().joined();
        if (joined != null) {
            target.writeBytes(joined);
            return;
        }
        for (EventField field : events.batch().fields()) {
            Event large = field.event();
            if (large == null || target.nioBufferCount() > 1) {
                target.writeBytes(field.bytes());
            } else {
                int at = target.ensureWritable(field.length()).writerIndex();
                ProtobufEventEncoder.encodeTo(target.nioBuffer(at, field.length()), large);
                target.writerIndex(at + field.length());
            }
        }
    }

    private static void writeVarint(ByteBuf target, long value) {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            target.writeByte((int) (rest | 0x80));
            rest >>>= 7;
        }
        target.writeByte((int) rest);
    }

    private Bytes header(long revision) {
        EncodedHeader known = last;
        if (known.revision != revision || known.term != headers.term()) {
            known = encode(headers.at(revision));
            last = known;
        }
        return known.field;
    }

    private static EncodedHeader encode(ResponseHeader header) {
        var field = new ArrayOutput(header.getSerializedSize() + MAX_OTHER_BYTES);
        field.octet(HEADER);
        field.sized(Bytes.wrap(header.toByteArray()));
        return new EncodedHeader(header.getRevision(), header.getRaftTerm(), field.toBytes());
    }

    private WatchResponse response(WatchMessage message) {
        WatchResponse.Builder head =
                WatchResponse.newBuilder()
                        .setHeader(headers.at(message.revision()))
                        .setWatchId(message.watchId());
        switch (message) {
            case WatchMessage.Created created -> head.setCreated(true);
            case WatchMessage.Refused refused ->
                    head.setCreated(true).setCanceled(true).setCancelReason(refused.reason());
            case WatchMessage.Canceled canceled -> head.setCanceled(true);
            case WatchMessage.Compacted compacted ->
                    head.setCanceled(true).setCompactRevision(compacted.compactRevision());
            case WatchMessage.Progress progress -> {}
            case WatchMessage.Events events -> {
                head.setFragment(events.moreOfRevision());
                events.batch().fields().forEach(field -> add(field, head));
            }
        }
        return head.build();
    }

    static void add(EventField field, WatchResponse.Builder response) {
        Event event = field.event();
        if (event != null) {
            response.addEvents(ProtobufEventEncoder.message(event, true));
            return;
        }
        try {
            response.mergeFrom(field.bytes());
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("the hub has encoded this event", impossible);
        }
    }

    @Override
    public WatchMessage parse(InputStream stream) {
        throw new UnsupportedOperationException("the server only writes watch messages");
    }
}

package io.leme.store.rpc.watch;

import com.google.protobuf.ByteString;
import com.google.protobuf.WireFormat;
import io.grpc.KnownLength;
import io.leme.store.base.ArrayOutput;
import io.leme.store.base.Bytes;
import io.leme.store.base.CountingOutput;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.rpc.convert.ProtobufEventEncoder;
import io.leme.store.rpc.http2.MessageStream;
import io.leme.store.watch.EventField;
import io.leme.store.watch.WatchMessage;
import io.leme.wire.rpc.WatchResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Encodes watch messages as WatchResponses.
final class WatchResponseMarshaller {
    private static final int HEADER =
            WatchResponse.HEADER_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int WATCH_ID =
            WatchResponse.WATCH_ID_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_VARINT;
    private static final int FRAGMENT =
            WatchResponse.FRAGMENT_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_VARINT;
    private static final int MAX_OTHER_BYTES = 16;

    private final LongFunction<ByteString> headers;
    private final LongSupplier term;

    /// The header of the last events, which are usually sent to many watchers in a row.
    private volatile EncodedHeader last = new EncodedHeader(-1, -1, Bytes.EMPTY);

    private record EncodedHeader(long revision, long term, Bytes field) {}

    /// @param headers gives the encoded header of a revision, which changes only with `term`
    WatchResponseMarshaller(LongFunction<ByteString> headers, LongSupplier term) {
        this.headers = headers;
        this.term = term;
    }

    /// Encodes the message when it is read, which a client in this process does on its own thread.
    InputStream stream(WatchMessage message) {
        return new Encoding(message, header(message.revision()));
    }

    /// The approximate number of bytes that [#write] adds: a new term in the header may change it.
    int length(WatchMessage message) {
        return header(message.revision()).length() + lengthWithoutHeader(message);
    }

    private static int lengthWithoutHeader(WatchMessage message) {
        if (!(message instanceof WatchMessage.Events events)) {
            return withoutEvents(message).getSerializedSize();
        }
        long id = events.watchId();
        int idBytes = id == 0 ? 0 : 1 + CountingOutput.varintSize(id);
        return idBytes + (events.moreOfRevision() ? 2 : 0) + events.batch().bytes();
    }

    /// Appends the message to `stream`. Has to be called on its event loop.
    void write(WatchMessage message, MessageStream stream) {
        Bytes header = header(message.revision());
        write(header, message, stream.message(header.length() + lengthWithoutHeader(message)));
    }

    private static void write(Bytes header, WatchMessage message, ByteBuf target) {
        target.writeBytes(header.unsafeArray());
        if (!(message instanceof WatchMessage.Events events)) {
            target.writeBytes(withoutEvents(message).toByteArray());
            return;
        }
        long id = events.watchId();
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
        long now = term.getAsLong();
        if (known.revision != revision || known.term != now) {
            known = new EncodedHeader(revision, now, encode(headers.apply(revision)));
            last = known;
        }
        return known.field;
    }

    private static Bytes encode(ByteString header) {
        var field = new ArrayOutput(header.size() + MAX_OTHER_BYTES);
        field.octet(HEADER);
        field.sized(Bytes.wrap(header.toByteArray()));
        return field.toBytes();
    }

    private static WatchResponse withoutEvents(WatchMessage message) {
        WatchResponse.Builder head = WatchResponse.newBuilder().setWatchId(message.watchId());
        switch (message) {
            case WatchMessage.Created created -> head.setCreated(true);
            case WatchMessage.Refused refused ->
                    head.setCreated(true).setCanceled(true).setCancelReason(refused.reason());
            case WatchMessage.Canceled canceled -> head.setCanceled(true);
            case WatchMessage.Compacted compacted ->
                    head.setCanceled(true).setCompactRevision(compacted.compactRevision());
            case WatchMessage.Progress _, WatchMessage.Events _ -> {}
        }
        return head.build();
    }

    /// A reader that takes the whole message at once gets it without a further copy.
    private static final class Encoding extends InputStream implements KnownLength {
        private final WatchMessage message;
        private final Bytes header;
        private final int length;
        private @Nullable InputStream rest;

        Encoding(WatchMessage message, Bytes header) {
            this.message = message;
            this.header = header;
            this.length = header.length() + lengthWithoutHeader(message);
        }

        @Override
        public int available() throws IOException {
            return rest == null ? length : rest.available();
        }

        @Override
        public int read() throws IOException {
            return rest().read();
        }

        @Override
        public int read(byte[] target, int offset, int most) throws IOException {
            if (rest != null || most < length) {
                return rest().read(target, offset, most);
            }
            rest = InputStream.nullInputStream();
            write(header, message, Unpooled.wrappedBuffer(target, offset, length).clear());
            return length;
        }

        private InputStream rest() {
            if (rest == null) {
                byte[] whole = new byte[length];
                write(header, message, Unpooled.wrappedBuffer(whole).clear());
                rest = new ByteArrayInputStream(whole);
            }
            return rest;
        }
    }
}

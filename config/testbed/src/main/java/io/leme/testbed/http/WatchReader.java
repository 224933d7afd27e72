package io.leme.testbed.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Splits the response to a watch into events: lines of JSON, or protobuf messages with their
/// lengths. It has a buffer only while an event is incomplete, because there may be tens of
/// thousands of watches.
final class WatchReader extends ResponseReader {
    private static final int MAX_EVENT_BYTES = 64 << 20;
    private static final int MAX_REFUSAL_BYTES = 64 << 10;
    private static final ObjectHead MALFORMED =
            new ObjectHead("ERROR", "an event can't be read", "", "", "");

    private final boolean protobuf;
    private final Consumer<ObjectHead> events;
    private @Nullable ByteBuf unread;
    private boolean malformed;

    WatchReader(boolean protobuf, Consumer<ObjectHead> events, Consumer<ApiResponse> ended) {
        super(MAX_REFUSAL_BYTES, ended);
        this.protobuf = protobuf;
        this.events = events;
    }

    @Override
    void read(ByteBuf piece) {
        if (status() != 200) {
            super.read(piece);
        } else if (!malformed && !hasEnded()) {
            ByteBuf bytes = unread == null ? piece : unread.writeBytes(piece);
            for (ObjectHead event = next(bytes); event != null; event = next(bytes)) {
                events.accept(event);
            }
            if (malformed || !bytes.isReadable()) {
                release();
            } else if (unread == null) {
                unread =
                        ByteBufAllocator.DEFAULT
                                .buffer(2 * piece.readableBytes())
                                .writeBytes(piece);
            } else {
                unread.discardSomeReadBytes();
            }
        }
    }

    /// Consumes one event, unless it is incomplete.
    private @Nullable ObjectHead next(ByteBuf bytes) {
        if (malformed) {
            return null;
        }
        if (!protobuf) {
            int length = bytes.bytesBefore((byte) '\n');
            if (length >= 0) {
                return ObjectHead.ofJsonEvent(bytes.readString(length + 1, UTF_8));
            }
            malformed = bytes.readableBytes() > MAX_EVENT_BYTES;
            return malformed ? MALFORMED : null;
        }
        if (bytes.readableBytes() < Integer.BYTES) {
            return null;
        }
        long length = bytes.getUnsignedInt(bytes.readerIndex());
        if (length <= MAX_EVENT_BYTES && bytes.readableBytes() < Integer.BYTES + length) {
            return null;
        }
        try {
            return ObjectHead.ofProtobufEvent(bytes.readSlice(bytes.readInt()));
        } catch (IndexOutOfBoundsException | IllegalArgumentException _) {
            malformed = true;
            return MALFORMED;
        }
    }

    @Override
    void end(ApiResponse response) {
        release();
        super.end(response);
    }

    private void release() {
        if (unread != null) {
            unread.release();
            unread = null;
        }
    }
}

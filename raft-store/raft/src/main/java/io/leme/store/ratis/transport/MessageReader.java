package io.leme.store.ratis.transport;

import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.config.RatisSettings;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Cuts the bytes of a stream into gRPC's messages: a flag of compression (1 byte), the length (4
/// bytes) and the content.
final class MessageReader {
    static final int PREFIX_BYTES = 5;
    static final int MAX_MESSAGE_BYTES = RatisSettings.MAX_ENTRY_BYTES + (1 << 20);

    /// The array of a message is at most so many times the bytes that have arrived, whatever length
    /// was announced.
    private static final long GROWTH = 4;

    private static final byte[] EMPTY = {};

    private final ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES);
    private byte @Nullable [] message;
    private int length;
    private int filled;

    /// Takes all of `bytes`, and passes on the messages that they complete.
    ///
    /// @throws StreamException for a message that is compressed or too large
    void read(ByteBuf bytes, Consumer<byte[]> messages) {
        while (bytes.isReadable()) {
            byte[] content = message;
            content = content == null ? readPrefix(bytes) : readContent(bytes, content);
            message = content;
            if (content != null && filled == length) {
                message = null;
                messages.accept(content);
            }
        }
    }

    /// The memory of the incomplete message.
    int heldBytes() {
        return message == null ? 0 : message.length;
    }

    /// Drops the incomplete message.
    void clear() {
        message = null;
    }

    boolean isInsideMessage() {
        return message != null || prefix.position() > 0;
    }

    private byte @Nullable [] readPrefix(ByteBuf bytes) {
        while (prefix.hasRemaining() && bytes.isReadable()) {
            prefix.put(bytes.readByte());
        }
        if (prefix.hasRemaining()) {
            return null;
        }
        length = prefix.clear().getInt(1);
        filled = 0;
        if (prefix.get(0) != 0) {
            throw new StreamException(GrpcCode.UNIMPLEMENTED, "a compressed message");
        }
        if (length < 0 || length > MAX_MESSAGE_BYTES) {
            throw new StreamException(
                    GrpcCode.RESOURCE_EXHAUSTED,
                    "a message of " + Integer.toUnsignedString(length) + " bytes");
        }
        return EMPTY;
    }

    private byte[] readContent(ByteBuf bytes, byte[] before) {
        long arrived = (long) filled + bytes.readableBytes();
        byte[] content =
                filled < before.length
                        ? before
                        : Arrays.copyOf(before, (int) Math.min(length, GROWTH * arrived));
        int count = Math.min(bytes.readableBytes(), content.length - filled);
        bytes.readBytes(content, filled, count);
        filled += count;
        return content;
    }
}

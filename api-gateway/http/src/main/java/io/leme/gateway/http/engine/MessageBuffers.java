package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.HttpData;
import io.leme.gateway.http.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;

/// Copies messages into one pooled direct buffer: the events of a thousand watchers would keep the
/// garbage collector busy otherwise.
final class MessageBuffers {
    private static final int SLICE_BYTES = 64 * 1024;

    private MessageBuffers() {}

    /// Whether messages should be sent as [#slices]. Their source limits how many they are.
    static boolean isLarge(List<Message> messages) {
        for (Message message : messages) {
            if (message.size() > 2 * SLICE_BYTES) {
                return true;
            }
        }
        return false;
    }

    /// Views of the messages' own arrays. Armeria encrypts one after the other, so a client that
    /// does not read holds a copy of one slice, not of a whole object.
    static List<HttpData> slices(List<Message> messages) {
        List<HttpData> slices = new ArrayList<>();
        for (Message message : messages) {
            for (byte[] part : List.of(message.head(), message.body(), message.tail())) {
                for (int at = 0; at < part.length; at += SLICE_BYTES) {
                    int length = Math.min(SLICE_BYTES, part.length - at);
                    slices.add(HttpData.wrap(Unpooled.wrappedBuffer(part, at, length)));
                }
            }
        }
        return slices;
    }

    /// Returns a buffer without spare capacity, so that later handlers can't append to a buffer
    /// that several streams share.
    static ByteBuf join(List<Message> messages) {
        int size = Message.size(messages);
        ByteBuf joined = ByteBufAllocator.DEFAULT.directBuffer(size, size);
        for (Message message : messages) {
            joined.writeBytes(message.head());
            joined.writeBytes(message.body());
            joined.writeBytes(message.tail());
        }
        return joined;
    }
}

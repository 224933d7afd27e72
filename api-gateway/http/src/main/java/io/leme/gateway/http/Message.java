package io.leme.gateway.http;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/// A message of a stream, such as a watch event, in three parts: the body can be shared by many
/// messages and is not copied until they are sent.
///
/// @param head bytes before the body
/// @param body shared bytes
/// @param tail bytes after the body
@SuppressWarnings("ArrayRecordComponent") // Messages are sent, and nobody compares them.
public record Message(byte[] head, byte[] body, byte[] tail) {
    private static final byte[] NOTHING = {};

    /// A message of one part.
    public static Message of(byte[] text) {
        return new Message(NOTHING, text, NOTHING);
    }

    /// A message without a tail.
    public static Message of(byte[] head, byte[] body) {
        return new Message(head, body, NOTHING);
    }

    /// Whether both messages have the same array as their body, and equal bytes around it.
    @SuppressWarnings("ReferenceEquality") // The same array is enough: texts are shared.
    public boolean sharesBytesWith(Message other) {
        return body == other.body
                && Arrays.equals(head, other.head)
                && Arrays.equals(tail, other.tail);
    }

    /// Total bytes of the three parts.
    public int size() {
        return head.length + body.length + tail.length;
    }

    /// Total bytes of the messages.
    public static int size(List<Message> messages) {
        int bytes = 0;
        for (Message message : messages) {
            bytes += message.size();
        }
        return bytes;
    }

    /// The message as text.
    public String text() {
        return new String(head, StandardCharsets.UTF_8)
                + new String(body, StandardCharsets.UTF_8)
                + new String(tail, StandardCharsets.UTF_8);
    }
}

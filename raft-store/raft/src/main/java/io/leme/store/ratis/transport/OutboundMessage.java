package io.leme.store.ratis.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/// A message that is written straight into the buffer of a socket, later and on another thread: its
/// content must not change any more.
public interface OutboundMessage {
    int size();

    /// @param target has exactly [#size] bytes left
    void writeTo(ByteBuffer target);

    /// These parts, one after the other.
    static OutboundMessage of(byte[]... parts) {
        return new OutboundMessage() {
            @Override
            public int size() {
                int size = 0;
                for (byte[] part : parts) {
                    size += part.length;
                }
                return size;
            }

            @Override
            public void writeTo(ByteBuffer target) {
                for (byte[] part : parts) {
                    target.put(part);
                }
            }
        };
    }

    static OutboundMessage of(MessageLite message) {
        return new OutboundMessage() {
            @Override
            public int size() {
                return message.getSerializedSize();
            }

            @Override
            public void writeTo(ByteBuffer target) {
                try {
                    CodedOutputStream output = CodedOutputStream.newInstance(target);
                    message.writeTo(output);
                    output.flush();
                } catch (IOException sizeHasChanged) {
                    throw new UncheckedIOException(sizeHasChanged);
                }
            }
        };
    }
}

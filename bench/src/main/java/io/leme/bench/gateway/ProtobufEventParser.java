package io.leme.bench.gateway;

import com.google.protobuf.CodedInputStream;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// Splits the body of a watch in protobuf into its events. It copies the first bytes of each and
/// skips the rest. For one response.
public final class ProtobufEventParser {
    private static final int EVENT_TYPE = 1;
    private static final int EVENT_OBJECT = 2;
    private static final int EXTENSION_RAW = 1;

    private final Listener listener;
    private final byte[] head = new byte[ProtobufHead.BYTES];
    private int prefixBytes;
    private int headBytes;

    /// The bytes of the current event that have not arrived yet.
    private int missingBytes;

    /// Receives each event when its last byte has arrived.
    public interface Listener {
        /// @param type `ADDED`, `MODIFIED`, `DELETED` or `BOOKMARK`
        void event(String type, long resourceVersion);

        /// An event of the type `ERROR`, or one that can't be read.
        void error(String text);
    }

    public ProtobufEventParser(Listener listener) {
        this.listener = listener;
    }

    /// Reads the next piece of the body, and leaves its indexes as they are.
    public void read(ByteBuf piece) {
        int at = piece.readerIndex();
        while (at < piece.writerIndex()) {
            if (prefixBytes < Integer.BYTES) {
                missingBytes = (missingBytes << Byte.SIZE) | piece.getUnsignedByte(at++);
                prefixBytes++;
            } else {
                at += readContent(piece, at);
            }
            if (prefixBytes == Integer.BYTES && missingBytes <= 0) {
                endEvent();
            }
        }
    }

    private int readContent(ByteBuf piece, int at) {
        int arrived = Math.min(missingBytes, piece.writerIndex() - at);
        int kept = Math.min(arrived, head.length - headBytes);
        piece.getBytes(at, head, headBytes, kept);
        headBytes += kept;
        missingBytes -= arrived;
        return arrived;
    }

    private void endEvent() {
        try {
            report(CodedInputStream.newInstance(head, 0, headBytes));
        } catch (IOException | NumberFormatException malformed) {
            listener.error("an event can't be read: " + malformed.getMessage());
        }
        prefixBytes = 0;
        headBytes = 0;
        missingBytes = 0;
    }

    private void report(CodedInputStream event) throws IOException {
        ProtobufHead.skipTo(event, EVENT_TYPE);
        String type = event.readString();
        if (type.equals("ERROR")) {
            String text = new String(head, 0, headBytes, StandardCharsets.ISO_8859_1);
            listener.error(text.replaceAll("[^ -~]+", " ").strip());
            return;
        }
        ProtobufHead.enter(event, EVENT_OBJECT);
        ProtobufHead.enter(event, EXTENSION_RAW);
        listener.event(type, Long.parseLong(ProtobufHead.resourceVersion(event)));
    }
}

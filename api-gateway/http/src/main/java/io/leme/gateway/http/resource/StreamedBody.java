package io.leme.gateway.http.resource;

import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.machinery.memory.TimeSlice;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;

/// Sends a body in pieces while it is encoded, so that any length needs memory for one piece only.
public record StreamedBody(Content content) implements Reply.Source {
    private static final int PIECE_BYTES = 64 * 1024;

    /// Smaller bodies would not be compressed either.
    private static final int LARGEST_WHOLE_BYTES = 128 * 1024;

    /// Writes a body; may be called again.
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /// A complete reply if the body turns out to be small, else a chunked one.
    public static Reply reply(int code, List<HttpField> fields, Content content) {
        var whole = new Pieces(LARGEST_WHOLE_BYTES, _ -> false);
        return whole.fill(content)
                ? new Reply.Full(code, fields, whole.rest())
                : new Reply.Chunked(code, fields, new StreamedBody(content));
    }

    @Override
    public void writeTo(Reply.Sink sink) throws InterruptedException {
        var pieces = new Pieces(PIECE_BYTES, sink);
        if (pieces.fill(content)) {
            boolean _ = sink.write(List.of(Message.of(pieces.rest())));
        } else if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /// Does nothing: the source ends by itself, or when its client has disconnected.
    @Override
    public void stop() {}

    private static final class Pieces extends OutputStream {
        private final int pieceBytes;
        private final Reply.Sink sink;
        private final TimeSlice slice = new TimeSlice();
        private byte[] piece = new byte[2048];
        private int size;
        private boolean refused;

        Pieces(int pieceBytes, Reply.Sink sink) {
            this.pieceBytes = pieceBytes;
            this.sink = sink;
        }

        /// @return false if the sink has refused a piece
        boolean fill(Content content) {
            try {
                content.writeTo(this);
            } catch (IOException failure) {
                if (!refused) {
                    throw new UncheckedIOException(failure);
                }
            }
            return !refused;
        }

        byte[] rest() {
            return Arrays.copyOf(piece, size);
        }

        @Override
        public void write(int next) throws IOException {
            if (size == piece.length) {
                makeRoom();
            }
            piece[size++] = (byte) next;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            int done = 0;
            while (done < length) {
                if (size == piece.length) {
                    makeRoom();
                }
                int part = Math.min(length - done, piece.length - size);
                System.arraycopy(bytes, offset + done, piece, size, part);
                size += part;
                done += part;
            }
        }

        private void makeRoom() throws IOException {
            if (size < pieceBytes) {
                piece = Arrays.copyOf(piece, Math.min(pieceBytes, 4 * size));
                return;
            }
            try {
                refused = refused || !sink.write(List.of(Message.of(piece)));
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                refused = true;
            }
            if (refused) {
                throw new IOException("the rest of the body is not wanted");
            }
            piece = new byte[pieceBytes];
            size = 0;
            slice.check();
        }
    }
}

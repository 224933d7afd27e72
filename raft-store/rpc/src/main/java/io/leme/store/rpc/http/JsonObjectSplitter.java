package io.leme.store.rpc.http;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.Optional;

/// Finds the JSON objects in bytes that arrive in pieces of any size. It looks at each byte once,
/// and only as far as objects are asked for, so that many small ones take no more memory than their
/// text. It does not check their syntax.
final class JsonObjectSplitter {
    /// A substring keeps its whole piece in memory, so pieces are small.
    private static final int PIECE_BYTES = 4096;

    private final int maxObjectBytes;

    /// The beginning of the next object.
    private ByteString scanned = ByteString.EMPTY;

    private ByteString unscanned = ByteString.EMPTY;
    private int depth;
    private boolean inString;
    private boolean escaped;

    JsonObjectSplitter(int maxObjectBytes) {
        this.maxObjectBytes = maxObjectBytes;
    }

    void append(ByteBuf bytes) {
        while (bytes.isReadable()) {
            ByteBuf piece = bytes.readSlice(Math.min(bytes.readableBytes(), PIECE_BYTES));
            unscanned = unscanned.concat(ByteString.copyFrom(piece.nioBuffer()));
        }
    }

    int bufferedBytes() {
        return scanned.size() + unscanned.size();
    }

    boolean hasUnscannedBytes() {
        return !unscanned.isEmpty();
    }

    /// Returns empty until the next object is complete.
    ///
    /// @throws IOException when anything but white space is between objects, or an object is longer
    ///   than a request may be
    Optional<ByteString> next() throws IOException {
        int start = 0;
        int end = 0;
        boolean complete = false;
        for (var bytes = unscanned.iterator(); bytes.hasNext() && !complete; end++) {
            byte next = bytes.nextByte();
            if (depth > 0 || next == '{') {
                scan(next);
                complete = depth == 0;
            } else if (next == ' ' || next == '\n' || next == '\r' || next == '\t') {
                start++;
            } else {
                throw new IOException("a request must be a JSON object");
            }
        }
        byte[] part = unscanned.substring(start, end).toByteArray();
        ByteString text = scanned.concat(UnsafeByteOperations.unsafeWrap(part));
        if (text.size() > maxObjectBytes) {
            throw new IOException("the request is too large");
        }
        unscanned = unscanned.substring(end);
        scanned = complete ? ByteString.EMPTY : text;
        return complete ? Optional.of(text) : Optional.empty();
    }

    private void scan(byte next) {
        if (escaped) {
            escaped = false;
        } else if (next == '"') {
            inString = !inString;
        } else if (inString) {
            escaped = next == '\\';
        } else if (next == '{') {
            depth++;
        } else if (next == '}') {
            depth--;
        }
    }
}

package io.leme.machinery.codec.text;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The target of a generator of compact JSON, to which a [TextTree] passes its unchanged parts as
/// they are. These are copied once, into the result.
///
/// Threads: one.
public final class SplicedText extends OutputStream {
    private final List<ByteBuffer> pieces = new ArrayList<>();
    private int length;

    @Override
    public void write(int next) {
        write(new byte[] {(byte) next}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) {
        add(ByteBuffer.wrap(Arrays.copyOfRange(bytes, from, from + count)));
    }

    void splice(SourceText part) {
        add(part.bytes());
    }

    private void add(ByteBuffer piece) {
        pieces.add(piece);
        length = Math.addExact(length, piece.remaining());
    }

    /// The whole text.
    public byte[] toByteArray() {

        byte[] text = new byte[length];
        int at = 0;
        for (ByteBuffer piece : pieces) {
            piece.get(piece.position(), text, at, piece.remaining());
            at += piece.remaining();
        }
        return text;
    }
}

package io.leme.store.archive.format;

import io.leme.common.digest.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Reads all but the last 32 bytes of a stream, which are the SHA-256 of the others. Closing it
/// leaves the source open.
final class ChecksummedInput extends InputStream {
    private static final int DIGEST_BYTES = 32;

    private final InputStream source;
    private final MessageDigest digest = Digests.sha256();
    private final byte[] buffer = new byte[64 << 10];
    private int start;
    private int end;
    private @Nullable IOException failure;

    ChecksummedInput(InputStream source) {
        this.source = source;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, end - start - DIGEST_BYTES);
        System.arraycopy(buffer, start, target, offset, count);
        digest.update(buffer, start, count);
        start += count;
        return count;
    }

    /// Returns whether the buffer holds a byte that is not of the checksum.
    private boolean fill() throws IOException {
        if (failure != null) {
            throw failure;
        }
        while (end - start <= DIGEST_BYTES) {
            System.arraycopy(buffer, start, buffer, 0, end - start);
            end -= start;
            start = 0;
            try {
                int count = source.read(buffer, end, buffer.length - end);
                if (count < 0) {
                    return false;
                }
                end += count;
            } catch (IOException unreachable) {
                failure = unreachable;
                throw unreachable;
            }
        }
        return true;
    }

    /// Reads the rest, and compares the checksum.
    ///
    /// @throws IOException when the source has failed, now or earlier: that says nothing about the
    ///   bytes
    boolean isIntact() throws IOException {
        transferTo(OutputStream.nullOutputStream());
        return MessageDigest.isEqual(digest.digest(), Arrays.copyOfRange(buffer, start, end));
    }
}

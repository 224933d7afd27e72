package io.leme.store.archive.format;

import io.leme.common.digest.Digests;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The file format that all pieces share. Numbers are big-endian, and a text has a length of two
/// bytes.
///
/// ```
/// "LEMEARCH"  version (1 byte)  name  key id     the header
/// content                                        Zstandard, then encrypted if there is a key id
/// SHA-256 of all that                            32 bytes
/// ```
///
/// The checksum needs no key, so damage can be distinguished from a wrong key. The name in the
/// header reveals a piece that was renamed, or copied from another timeline.
final class PieceCodec {
    private static final long MAGIC = 0x4c454d4541524348L;
    private static final int VERSION = 1;

    private static final int BUFFER_BYTES = 64 << 10;

    private final PieceCipher cipher;

    /// The compression level. It is low, to leave the leader's CPU to client requests.
    enum Effort {
        /// The fastest of Zstandard's regular levels.
        USUAL(1),

        /// Takes about half the time, for about twice the size.
        LEAST(-20);

        private final int level;

        Effort(int level) {
            this.level = level;
        }
    }

    interface Encoder {
        void writeTo(DataOutputStream content) throws IOException;
    }

    interface Decoder<T> {
        T read(DataInputStream content) throws IOException;
    }

    PieceCodec(PieceCipher cipher) {
        this.cipher = cipher;
    }

    /// Whether a stream begins as a piece does, or ends too early to tell. Consumes nothing.
    static boolean begins(BufferedInputStream source) throws IOException {
        source.mark(Long.BYTES);
        byte[] start = source.readNBytes(Long.BYTES);
        source.reset();
        return start.length < Long.BYTES || ByteBuffer.wrap(start).getLong() == MAGIC;
    }

    /// Returns the size of the piece.
    long write(String name, Effort effort, OutputStream target, Encoder encoder)
            throws IOException {
        var summed = new ChecksummedOutput(target);
        byte[] header = header(name, cipher.keyId());
        summed.write(header);
        try (OutputStream sealed = cipher.encrypt(summed, header);
                var compressed = Zstandard.compress(sealed, effort.level);
                var content =
                        new DataOutputStream(new BufferedOutputStream(compressed, BUFFER_BYTES))) {
            encoder.writeTo(content);
        }
        byte[] checksum = summed.digest.digest();
        target.write(checksum);
        return summed.bytes + checksum.length;
    }

    /// The decoder sees the content before the checksum is compared.
    <T> T read(String name, InputStream source, Decoder<T> decoder) throws IOException {
        var summed = new ChecksummedInput(source);
        T result;
        try {
            result = decode(name, summed, decoder);
        } catch (IOException | RuntimeException failure) {
            requireIntact(name, summed);
            var unreadable =
                    new BadPieceException(
                            name,
                            "cannot be read: "
                                    + Objects.requireNonNullElse(
                                            failure.getMessage(), failure.toString()));
            unreadable.initCause(failure);
            throw unreadable;
        }
        requireIntact(name, summed);
        return result;
    }

    private <T> T decode(String name, InputStream source, Decoder<T> decoder) throws IOException {
        String keyId = readHeader(name, new DataInputStream(source));
        try (InputStream opened = cipher.decrypt(keyId, source, header(name, keyId));
                var expanded = Zstandard.expand(opened);
                var content =
                        new DataInputStream(new BufferedInputStream(expanded, BUFFER_BYTES))) {
            T result = decoder.read(content);
            // A cipher authenticates the end of its stream only when that is read.
            content.transferTo(OutputStream.nullOutputStream());
            return result;
        }
    }

    /// Returns the id of the key.
    private static String readHeader(String name, DataInputStream in) throws IOException {
        if (in.readLong() != MAGIC) {
            throw new IOException("it is not an archive file");
        }
        int version = in.readUnsignedByte();
        if (version != VERSION) {
            throw new IOException(
                    "it has version %d, which needs a later release".formatted(version));
        }
        String written = in.readUTF();
        if (!written.equals(name)) {
            throw new IOException("it was written as " + written);
        }
        return in.readUTF();
    }

    private static byte[] header(String name, String keyId) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeLong(MAGIC);
        out.writeByte(VERSION);
        out.writeUTF(name);
        out.writeUTF(keyId);
        return bytes.toByteArray();
    }

    private static void requireIntact(String name, ChecksummedInput input) throws IOException {
        if (!input.isIntact()) {
            throw new BadPieceException(name, "is damaged: its checksum does not match");
        }
    }

    /// Closing it leaves the target open.
    private static final class ChecksummedOutput extends OutputStream {
        private final OutputStream target;
        private final MessageDigest digest = Digests.sha256();
        private long bytes;

        ChecksummedOutput(OutputStream target) {
            this.target = target;
        }

        @Override
        public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            target.write(source, offset, length);
            digest.update(source, offset, length);
            bytes += length;
        }
    }

    /// Reads all but the last 32 bytes of a stream, which are the SHA-256 of the others. Closing it
    /// leaves the source open.
    static final class ChecksummedInput extends InputStream {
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
        /// @throws IOException when the source has failed, now or earlier: that says nothing about
        ///   the bytes
        boolean isIntact() throws IOException {
            transferTo(OutputStream.nullOutputStream());
            return MessageDigest.isEqual(digest.digest(), Arrays.copyOfRange(buffer, start, end));
        }
    }
}

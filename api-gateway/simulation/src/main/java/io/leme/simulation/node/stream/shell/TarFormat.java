package io.leme.simulation.node.stream.shell;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads and writes the files and directories of tar archives, with the long names of GNU and PAX.
/// Links and devices are skipped.
final class TarFormat {
    private static final int BLOCK = 512;
    private static final int NAME_BYTES = 100;
    private static final int MODE = 100;
    private static final int OWNER = 108;
    private static final int GROUP = 116;
    private static final int SIZE = 124;
    private static final int TIME = 136;
    private static final int CHECKSUM = 148;
    private static final int TYPE = 156;
    private static final int MAGIC = 257;
    private static final int PREFIX = 345;
    private static final int PREFIX_BYTES = 155;
    private static final Pattern PAX_PATH = Pattern.compile("(?m)^[0-9]+ path=(.*)$");

    record Member(String name, FileEntry entry) {}

    private TarFormat() {}

    static void write(Member member, OutputStream out) throws IOException {
        boolean directory = member.entry() instanceof FileEntry.Directory;
        byte[] name = (member.name() + (directory ? "/" : "")).getBytes(StandardCharsets.UTF_8);
        if (name.length > NAME_BYTES) {
            byte[] marker = "././@LongLink".getBytes(StandardCharsets.US_ASCII);
            writeRecord(marker, 'L', Arrays.copyOf(name, name.length + 1), out);
        }
        byte[] content =
                member.entry() instanceof FileEntry.Regular file ? file.content() : new byte[0];
        writeRecord(name, directory ? '5' : '0', content, out);
    }

    static void writeEnd(OutputStream out) throws IOException {
        out.write(new byte[2 * BLOCK]);
    }

    private static void writeRecord(byte[] name, char type, byte[] content, OutputStream out)
            throws IOException {
        byte[] header = new byte[BLOCK];
        System.arraycopy(name, 0, header, 0, Math.min(name.length, NAME_BYTES));
        put(header, MODE, type == '5' ? "0000755" : "0000644");
        put(header, OWNER, "0000000");
        put(header, GROUP, "0000000");
        put(header, SIZE, "%011o".formatted(content.length));
        put(header, TIME, "00000000000");
        put(header, TYPE, String.valueOf(type));
        put(header, MAGIC, "ustar  ");
        put(header, CHECKSUM, "%06o\0 ".formatted(checksum(header)));
        out.write(header);
        out.write(content);
        out.write(new byte[padding(content.length)]);
    }

    private static void put(byte[] header, int offset, String text) {
        System.arraycopy(
                text.getBytes(StandardCharsets.US_ASCII), 0, header, offset, text.length());
    }

    /// The sum of all bytes, with spaces in the place of the sum itself.
    private static long checksum(byte[] header) {
        return IntStream.range(0, BLOCK)
                .map(i -> i >= CHECKSUM && i < TYPE ? ' ' : Byte.toUnsignedInt(header[i]))
                .sum();
    }

    private static int padding(int size) {
        return Math.floorMod(-size, BLOCK);
    }

    /// The next member; null at the end of the archive, which may come before that of the stream.
    ///
    /// @param hold gets the size of a content before it is read, and may refuse it
    static @Nullable Member read(InputStream in, LongConsumer hold) throws IOException {
        String longName = "";
        for (byte[] header = readHeader(in); header != null; header = readHeader(in)) {
            long size = octal(header, SIZE, TIME);
            hold.accept(size);
            byte[] content = readContent(size, in);
            String name = longName.isEmpty() ? name(header) : longName;
            switch (header[TYPE]) {
                case 0, '0' -> {
                    return new Member(name, new FileEntry.Regular(content));
                }
                case '5' -> {
                    return new Member(name, new FileEntry.Directory());
                }
                case 'L' -> longName = text(content, 0, content.length);
                case 'x' -> {
                    Matcher path = PAX_PATH.matcher(new String(content, StandardCharsets.UTF_8));
                    longName = path.find() ? path.group(1) : "";
                }
                default -> longName = "";
            }
        }
        return null;
    }

    private static byte @Nullable [] readHeader(InputStream in) throws IOException {
        byte[] header = in.readNBytes(BLOCK);
        if (header.length == 0 || Arrays.equals(header, new byte[BLOCK])) {
            return null;
        }
        if (header.length < BLOCK || octal(header, CHECKSUM, TYPE) != checksum(header)) {
            throw new CommandFailure("the archive is not valid");
        }
        return header;
    }

    private static byte[] readContent(long size, InputStream in) throws IOException {
        byte[] content = in.readNBytes((int) size);
        if (content.length < size) {
            throw new EOFException();
        }
        in.skipNBytes(padding(content.length));
        return content;
    }

    /// Only the POSIX format has a prefix; GNU's has other fields in its place.
    private static String name(byte[] header) {
        boolean posix = text(header, MAGIC, PREFIX).equals("ustar");
        String prefix = posix ? text(header, PREFIX, PREFIX + PREFIX_BYTES) : "";
        return (prefix.isEmpty() ? "" : prefix + "/") + text(header, 0, NAME_BYTES);
    }

    private static long octal(byte[] header, int from, int to) {
        String digits = text(header, from, to).strip();
        if (!digits.matches("[0-7]+")) {
            throw new CommandFailure("the archive is not valid");
        }
        return Long.parseLong(digits, 8);
    }

    /// The text up to the first zero byte.
    private static String text(byte[] bytes, int from, int to) {
        int end = from;
        while (end < to && bytes[end] != 0) {
            end++;
        }
        return new String(bytes, from, end - from, StandardCharsets.UTF_8);
    }
}

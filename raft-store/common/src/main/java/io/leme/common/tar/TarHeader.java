package io.leme.common.tar;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.stream.IntStream;

/// The block before each entry of a tar archive. It is written in the format POSIX ustar.
public record TarHeader(String name, char type, long sizeBytes) {
    public static final int BLOCK = 512;
    public static final int NAME_BYTES = 100;
    public static final char FILE = '0';
    public static final char DIRECTORY = '5';

    private static final int SIZE = 124;
    private static final int TIME = 136;
    private static final int CHECKSUM = 148;
    private static final int TYPE = 156;
    private static final int MAGIC = 257;
    private static final int PREFIX = 345;
    private static final int PREFIX_END = 500;
    private static final long LARGEST_FILE = 0_77777777777L;

    /// Returns nothing for a block that is short or damaged.
    public static Optional<TarHeader> parse(byte[] block) {
        if (block.length < BLOCK
                || octal(block, CHECKSUM, TYPE) != checksum(block)
                || octal(block, SIZE, TIME) < 0) {
            return Optional.empty();
        }
        // GNU's format has other fields in the place of the prefix.
        boolean posix = text(block, MAGIC, PREFIX).equals("ustar");
        String prefix = posix ? text(block, PREFIX, PREFIX_END) : "";
        String name = (prefix.isEmpty() ? "" : prefix + "/") + text(block, 0, NAME_BYTES);
        return Optional.of(new TarHeader(name, (char) block[TYPE], octal(block, SIZE, TIME)));
    }

    /// Whether a block has the format of POSIX or GNU, and not an older one.
    public static boolean isUstar(byte[] block) {
        return text(block, MAGIC, PREFIX).startsWith("ustar");
    }

    /// Cuts the name to [#NAME_BYTES]. Owner, group and time are zero.
    public byte[] encode(int mode) {
        if (sizeBytes > LARGEST_FILE) {
            throw new IllegalArgumentException(name + " is too large for a tar: " + sizeBytes);
        }
        byte[] block = new byte[BLOCK];
        put(block, 0, name);
        put(
                block,
                NAME_BYTES,
                "%07o\0%07o\0%07o\0%011o\0%011o".formatted(mode, 0, 0, sizeBytes, 0));
        block[TYPE] = (byte) type;
        put(block, MAGIC, "ustar\0" + "00");
        put(block, CHECKSUM, "%06o\0 ".formatted(checksum(block)));
        return block;
    }

    /// Returns the number of zeros that follow a content of this size.
    public static int padding(long sizeBytes) {
        return Math.floorMod(-sizeBytes, BLOCK);
    }

    /// Returns the text up to the first zero byte.
    public static String text(byte[] bytes, int from, int to) {
        return new String(bytes, from, to - from, UTF_8).split("\0", 2)[0];
    }

    private static void put(byte[] block, int offset, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        System.arraycopy(bytes, 0, block, offset, Math.min(bytes.length, NAME_BYTES));
    }

    /// Adds all bytes, with spaces in the place of the sum itself.
    private static long checksum(byte[] block) {
        return IntStream.range(0, BLOCK)
                .map(i -> i >= CHECKSUM && i < TYPE ? ' ' : Byte.toUnsignedInt(block[i]))
                .sum();
    }

    /// Returns -1 for a field that is no number.
    private static long octal(byte[] block, int from, int to) {
        String digits = text(block, from, to).strip();
        return digits.matches("[0-7]+") ? Long.parseLong(digits, 8) : -1;
    }
}

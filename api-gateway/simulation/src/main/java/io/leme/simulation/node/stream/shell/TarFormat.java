package io.leme.simulation.node.stream.shell;

import static io.leme.common.tar.TarHeader.BLOCK;

import io.leme.common.tar.TarHeader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads and writes the files and directories of tar archives, with the long names of GNU and PAX.
/// Links and devices are skipped.
final class TarFormat {
    private static final Pattern PAX_PATH = Pattern.compile("(?m)^[0-9]+ path=(.*)$");

    record Member(String name, FileEntry entry) {}

    private TarFormat() {}

    static void write(Member member, OutputStream out) throws IOException {
        boolean directory = member.entry() instanceof FileEntry.Directory;
        String name = member.name() + (directory ? "/" : "");
        if (name.getBytes(StandardCharsets.UTF_8).length > TarHeader.NAME_BYTES) {
            writeRecord("././@LongLink", 'L', (name + "\0").getBytes(StandardCharsets.UTF_8), out);
        }
        byte[] content =
                member.entry() instanceof FileEntry.Regular file ? file.content() : new byte[0];
        writeRecord(name, directory ? TarHeader.DIRECTORY : TarHeader.FILE, content, out);
    }

    static void writeEnd(OutputStream out) throws IOException {
        out.write(new byte[2 * BLOCK]);
    }

    private static void writeRecord(String name, char type, byte[] content, OutputStream out)
            throws IOException {
        int mode = type == TarHeader.DIRECTORY ? 0755 : 0644;
        out.write(new TarHeader(name, type, content.length).encode(mode));
        out.write(content);
        out.write(new byte[TarHeader.padding(content.length)]);
    }

    /// The next member; null at the end of the archive, which may come before that of the stream.
    ///
    /// @param hold gets the size of a content before it is read, and may refuse it
    static @Nullable Member read(InputStream in, LongConsumer hold) throws IOException {
        String longName = "";
        for (TarHeader header = readHeader(in); header != null; header = readHeader(in)) {
            long size = header.sizeBytes();
            hold.accept(size);
            byte[] content = readContent(size, in);
            String name = longName.isEmpty() ? header.name() : longName;
            switch (header.type()) {
                case 0, TarHeader.FILE -> {
                    return new Member(name, new FileEntry.Regular(content));
                }
                case TarHeader.DIRECTORY -> {
                    return new Member(name, new FileEntry.Directory());
                }
                case 'L' -> longName = TarHeader.text(content, 0, content.length);
                case 'x' -> {
                    Matcher path = PAX_PATH.matcher(new String(content, StandardCharsets.UTF_8));
                    longName = path.find() ? path.group(1) : "";
                }
                default -> longName = "";
            }
        }
        return null;
    }

    private static @Nullable TarHeader readHeader(InputStream in) throws IOException {
        byte[] header = in.readNBytes(BLOCK);
        if (header.length == 0 || Arrays.equals(header, new byte[BLOCK])) {
            return null;
        }
        return TarHeader.parse(header)
                .orElseThrow(() -> new CommandFailure("the archive is not valid"));
    }

    private static byte[] readContent(long size, InputStream in) throws IOException {
        byte[] content = in.readNBytes((int) size);
        if (content.length < size) {
            throw new EOFException();
        }
        in.skipNBytes(TarHeader.padding(content.length));
        return content;
    }
}

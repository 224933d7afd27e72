package io.leme.simulation.node.stream.shell;

import io.leme.machinery.stream.ChunkOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/// A terminal driver in canonical mode. It echoes keys, and hands a line on when it is complete.
/// Backspace erases a character, Ctrl-C the line, and Ctrl-D ends one read.
final class LineDiscipline extends InputStream {
    private static final int MAX_LINE_BYTES = 4096;
    private static final int CTRL_C = 3;
    private static final int CTRL_D = 4;
    private static final int DELETE = 127;

    private final InputStream keys;
    private final OutputStream screen;
    private final byte[] typed = new byte[MAX_LINE_BYTES];
    private ByteArrayInputStream line = new ByteArrayInputStream(new byte[0]);

    LineDiscipline(InputStream keys, OutputStream screen) {
        this.keys = keys;
        this.screen = screen;
    }

    @Override
    public int read() throws IOException {
        return currentLine().read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return currentLine().read(target, offset, length);
    }

    private InputStream currentLine() throws IOException {
        if (line.available() == 0) {
            line = new ByteArrayInputStream(typed, 0, readLine());
        }
        return line;
    }

    /// @return the length of the line in `typed`
    private int readLine() throws IOException {
        int length = 0;
        for (int key = keys.read(); key >= 0 && key != CTRL_D; key = keys.read()) {
            if (key == '\r' || key == '\n' || key == CTRL_C) {
                echo(key == CTRL_C ? "^C\r\n" : "\r\n");
                length = key == CTRL_C ? 0 : length;
                typed[length] = '\n';
                return length + 1;
            } else if (key == DELETE || key == '\b') {
                length = erase(length);
            } else if ((key >= ' ' || key == '\t') && length < MAX_LINE_BYTES - 1) {
                typed[length++] = (byte) key;
                screen.write(key);
            }
        }
        return length;
    }

    /// Erases all bytes of the last character of UTF-8.
    private int erase(int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        echo("\b \b");
        int start = length - 1;
        while (start > 0 && (typed[start] & 0xC0) == 0x80) {
            start--;
        }
        return start;
    }

    private void echo(String text) throws IOException {
        screen.write(text.getBytes(StandardCharsets.US_ASCII));
    }

    /// Writes a carriage return before each line feed.
    OutputStream output() {
        return new ChunkOutputStream(chunk -> {
            String text = new String(chunk, StandardCharsets.ISO_8859_1);
            screen.write(text.replace("\n", "\r\n").getBytes(StandardCharsets.ISO_8859_1));
        });
    }
}

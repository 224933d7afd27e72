package io.leme.launcher.terminal.text;

import io.leme.common.cli.Printable;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// A buffered stream of text in UTF-8. Unlike a `PrintStream` it fails when nobody reads any more,
/// so that a command ends with its pipe.
public final class Output {
    private final OutputStream stream;
    private final boolean coloured;

    /// The stream does not take more text.
    public static final class ClosedException extends UncheckedIOException {
        private static final long serialVersionUID = 1L;

        private ClosedException(IOException cause) {
            super(cause.getMessage(), cause);
        }

        /// Whether the reader has ended, as `head` does. Else the disk may be full.
        public boolean isBrokenPipe() {
            return String.valueOf(getMessage()).toLowerCase(Locale.ROOT).contains("pipe");
        }
    }

    public Output(OutputStream stream, boolean coloured) {
        this.stream = new BufferedOutputStream(stream);
        this.coloured = coloured;
    }

    /// Makes a text [Printable], and styles it if there are colours.
    public String styled(Style style, String text) {
        return coloured ? style.apply(Printable.of(text)) : Printable.of(text);
    }

    /// Writes a text as it is.
    public void print(String text) {
        write(text.getBytes(StandardCharsets.UTF_8));
    }

    public void write(byte[] bytes) {
        try {
            stream.write(bytes);
        } catch (IOException e) {
            throw new ClosedException(e);
        }
    }

    /// Writes a text as it is, and ends the line.
    public void line(String text) {
        print(text + "\n");
    }

    public void flush() {
        try {
            stream.flush();
        } catch (IOException e) {
            throw new ClosedException(e);
        }
    }
}

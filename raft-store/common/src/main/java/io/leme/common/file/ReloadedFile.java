package io.leme.common.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A value that is reloaded when its files change. Contents are compared rather than times, because
/// mounted secrets change by a symbolic link. While the files are invalid, the previous value
/// stays.
///
/// Thread-safe.
public final class ReloadedFile<T> implements Supplier<T> {
    /// The usual time between two checks.
    public static final Duration INTERVAL = Duration.ofSeconds(2);

    private final List<Path> files;
    private final ValueReader<T, ?> reader;
    private volatile Logger log = LoggerFactory.getLogger(ReloadedFile.class);
    private volatile T value;
    private volatile List<ByteBuffer> contents;
    private volatile String lastError = "";
    private volatile long reloads;

    /// Reads the files. It may be stricter when there is a previous value to keep.
    public interface ValueReader<T, E extends Exception> {
        T read(Optional<T> previous) throws E;
    }

    private ReloadedFile(
            List<Path> files, ValueReader<T, ?> reader, T first, List<ByteBuffer> contents) {
        this.files = files;
        this.reader = reader;
        this.value = first;
        this.contents = contents;
    }

    /// Reads the files for the first time, and throws what the reader does.
    public static <T, E extends Exception> ReloadedFile<T> of(
            ValueReader<T, E> reader, Path... files) throws E {
        List<Path> paths = List.of(files);
        List<ByteBuffer> before = contents(paths);
        T first = reader.read(Optional.empty());
        return new ReloadedFile<>(paths, reader, first, unlessChanged(paths, before));
    }

    /// For a value that the caller has just read from the files. The first check reads them again,
    /// because they may have changed since.
    public static <T> ReloadedFile<T> startingWith(T first, Supplier<T> reader, Path... files) {
        return new ReloadedFile<>(List.of(files), _ -> reader.get(), first, List.of());
    }

    /// Reports reloads and errors to another logger.
    public ReloadedFile<T> loggingTo(Logger other) {
        log = other;
        return this;
    }

    /// Checks the files, and returns how often the value has changed.
    public long reloads() {
        reload();
        return reloads;
    }

    @Override
    public T get() {
        return value;
    }

    /// Checks the files, and returns the value.
    public T latest() {
        reload();
        return value;
    }

    /// Reads the files if they have changed. An error is logged once, but the files are read again
    /// each time, because the cause may be in a file that they name.
    ///
    /// @return whether the value has changed
    public boolean reload() {
        if (contents(files).equals(contents)) {
            lastError = "";
            return false;
        }
        return replace();
    }

    private synchronized boolean replace() {
        List<ByteBuffer> now = contents(files);
        if (now.equals(contents)) {
            // Another thread has read them meanwhile.
            return false;
        }
        T previous = value;
        try {
            value = reader.read(Optional.of(previous));
            contents = unlessChanged(files, now);
            lastError = "";
            if (!value.equals(previous)) {
                reloads++;
                log.info("Reloaded {}", files.getFirst());
            }
        } catch (Exception wrong) {
            String error = Objects.requireNonNullElse(wrong.getMessage(), wrong.toString());
            if (!error.equals(lastError)) {
                lastError = error;
                log.warn("Keeping the previous content of {}: {}", files.getFirst(), lastError);
            }
        }
        return !value.equals(previous);
    }

    /// Empty if the files have changed while the reader ran, because it may have seen either state.
    private static List<ByteBuffer> unlessChanged(List<Path> files, List<ByteBuffer> before) {
        return contents(files).equals(before) ? before : List.of();
    }

    private static List<ByteBuffer> contents(List<Path> files) {
        return files.stream().map(ReloadedFile::content).toList();
    }

    /// Empty for a pipe, which only the reader may consume, and for a file of which the reader will
    /// say why it can't be read.
    private static ByteBuffer content(Path file) {
        try {
            return ByteBuffer.wrap(
                    Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0]);
        } catch (IOException _) {
            return ByteBuffer.allocate(0);
        }
    }
}

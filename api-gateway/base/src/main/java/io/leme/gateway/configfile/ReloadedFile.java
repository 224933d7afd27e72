package io.leme.gateway.configfile;

import io.leme.common.tls.Identity;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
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

    private static final Logger LOG = LoggerFactory.getLogger(ReloadedFile.class);

    private final List<Path> files;
    private final Function<Optional<T>, T> reader;
    private volatile T value;
    private volatile List<ByteBuffer> contents;
    private volatile String lastError = "";

    /// @param reader gets the previous value, and throws [ConfigFileException] or [PkiException]
    public ReloadedFile(Function<Optional<T>, T> reader, Path... files) {
        this.files = List.of(files);
        this.reader = reader;
        List<ByteBuffer> before = contents();
        this.value = reader.apply(Optional.empty());
        this.contents = unlessChanged(before);
    }

    /// For a value that the caller has just read from the files. The first check reads them again,
    /// because they may have changed since.
    public static <T> ReloadedFile<T> startingWith(T first, Supplier<T> reader, Path... files) {
        var file = new ReloadedFile<T>(before -> before.isEmpty() ? first : reader.get(), files);
        file.contents = List.of();
        return file;
    }

    public static ReloadedFile<List<X509Certificate>> certificates(Path file) {
        return new ReloadedFile<>(
                previous ->
                        previous.isEmpty()
                                ? PemFiles.certificates(file)
                                : PemFiles.completeCertificates(file),
                file);
    }

    public static ReloadedFile<Identity> identity(IdentityFiles pair) {
        return new ReloadedFile<>(_ -> pair.readPair(), pair.certificate(), pair.key());
    }

    /// Reads UTF-8, or UTF-16 after a byte order mark, as kube-apiserver does.
    public static String read(Path file) {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (IOException e) {
            throw new ConfigFileException(file, e);
        }
        boolean wide = bytes.length > 1 && (bytes[0] & 0xFE) == 0xFE && (bytes[1] & 0xFE) == 0xFE;
        String text = new String(bytes, wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        int undecoded = text.indexOf('\uFFFD');
        if (undecoded >= 0) {
            long line = text.substring(0, undecoded + 1).lines().count();
            throw new ConfigFileException(file, "line " + line + ": is not UTF-8");
        }
        return text;
    }

    @Override
    public T get() {
        return value;
    }

    /// Reports each new value, until the result is closed.
    public PeriodicTask follow(String thread, Consumer<T> changed) {
        return PeriodicTask.start(
                thread,
                INTERVAL,
                () -> {
                    if (reload()) {
                        changed.accept(value);
                    }
                });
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
        if (contents().equals(contents)) {
            lastError = "";
            return false;
        }
        return replace();
    }

    private synchronized boolean replace() {
        List<ByteBuffer> now = contents();
        T previous = value;
        try {
            value = reader.apply(Optional.of(previous));
            contents = unlessChanged(now);
            lastError = "";
            if (!value.equals(previous)) {
                LOG.info("Reloaded {}", files.getFirst());
            }
        } catch (ConfigFileException | PkiException wrong) {
            if (!lastError.equals(wrong.getMessage())) {
                lastError = String.valueOf(wrong.getMessage());
                LOG.warn("Keeping the previous configuration: {}", lastError);
            }
        }
        return !value.equals(previous);
    }

    /// Empty if the files have changed while the reader ran, because it may have seen either state.
    private List<ByteBuffer> unlessChanged(List<ByteBuffer> before) {
        return contents().equals(before) ? before : List.of();
    }

    private List<ByteBuffer> contents() {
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

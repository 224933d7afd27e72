package io.leme.gateway.server.serving;

import io.leme.gateway.config.serving.KeyPairFiles;
import io.leme.machinery.pki.Identity;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Certificates or keys that follow their files. Contents are compared rather than times, because
/// mounted secrets change by a symbolic link. While the files are broken, the previous value stays.
///
/// Threads: one reloads, any may get the value.
public final class ReloadedPem<T> implements Supplier<T> {
    /// Pause between two looks at the files.
    public static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(ReloadedPem.class);

    private final List<Path> files;
    private final Supplier<T> reader;
    private volatile T value;
    private List<ByteBuffer> contents;

    /// @throws PkiException if the reader does
    private ReloadedPem(List<Path> files, Supplier<T> reader) {
        this.files = files;
        this.reader = reader;
        this.contents = contents(files);
        this.value = reader.get();
    }

    public static ReloadedPem<List<X509Certificate>> certificates(Path file) {
        return new ReloadedPem<>(List.of(file), () -> PemFiles.certificates(file));
    }

    static ReloadedPem<Identity> identity(KeyPairFiles pair) {
        return new ReloadedPem<>(List.of(pair.certificate(), pair.key()), () -> read(pair));
    }

    private static Identity read(KeyPairFiles pair) {
        var identity =
                new Identity(
                        PemFiles.certificates(pair.certificate()), PemFiles.privateKey(pair.key()));
        if (!identity.isPair()) {
            throw new PkiException(pair.key() + " does not belong to " + pair.certificate());
        }
        return identity;
    }

    @Override
    public T get() {
        return value;
    }

    /// Reads the files if they have changed.
    ///
    /// @return whether the value is another one now
    public boolean reload() {
        List<ByteBuffer> now = contents(files);
        if (now.equals(contents)) {
            return false;
        }
        contents = now;
        try {
            T previous = value;
            value = reader.get();
            return !value.equals(previous);
        } catch (PkiException broken) {
            LOG.warn("The previous certificates stay in use: {}", broken.getMessage());
            return false;
        }
    }

    private static List<ByteBuffer> contents(List<Path> files) {
        return files.stream().map(ReloadedPem::content).toList();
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

package io.leme.common.process;

import io.leme.common.lifecycle.Waiting;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The rotated files of a log. They have lumberjack's names, such as
/// `audit-2026-01-02T15-04-05.000.log.gz` beside `audit.log`, so those of etcd and kube-apiserver
/// are included.
///
/// Threads: a platform thread deletes and compresses.
public final class LogBackups implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogBackups.class);
    private static final String COMPRESSED = ".gz";
    private static final long CLOSE_WAIT_SECONDS = 5;

    private final Path file;
    private final String prefix;
    private final String extension;
    private final DateTimeFormatter times;
    private final int maxBackups;
    private final Duration maxAge;
    private final boolean compress;
    private final InstantSource clock;
    private final AtomicBoolean requested = new AtomicBoolean();
    private final ExecutorService cleaner =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("log-backups").factory());

    /// @param maxBackups 0 for no limit
    /// @param maxAge zero for no limit
    /// @param clock has the time zone of the names
    public LogBackups(Path file, int maxBackups, Duration maxAge, boolean compress, Clock clock) {
        String name = String.valueOf(file.getFileName());
        int dot = name.contains(".") ? name.lastIndexOf('.') : name.length();
        this.file = file;
        this.prefix = name.substring(0, dot) + "-";
        this.extension = name.substring(dot);
        this.times =
                DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss.SSS", Locale.ROOT)
                        .withZone(clock.getZone());
        this.maxBackups = maxBackups;
        this.maxAge = maxAge;
        this.compress = compress;
        this.clock = clock;
    }

    /// A name that no backup has yet.
    public Path nextName() {
        Instant time = clock.instant();
        while (Files.exists(plain(time)) || Files.exists(compressed(time))) {
            time = time.plusMillis(1);
        }
        return plain(time);
    }

    private Path plain(Instant time) {
        return file.resolveSibling(prefix + times.format(time) + extension);
    }

    private Path compressed(Instant time) {
        return file.resolveSibling(prefix + times.format(time) + extension + COMPRESSED);
    }

    /// Deletes the backups that are too many or too old, and compresses the others.
    public void cleanLater() {
        if (requested.compareAndSet(false, true)) {
            cleaner.execute(this::clean);
        }
    }

    private void clean() {
        requested.set(false);
        try {
            List<Instant> kept = new ArrayList<>();
            for (Instant time : newestFirst()) {
                if (isKept(time, kept.size())) {
                    kept.add(time);
                } else {
                    Files.deleteIfExists(plain(time));
                    Files.deleteIfExists(compressed(time));
                }
            }
            for (Instant time : kept) {
                if (compress && Files.exists(plain(time))) {
                    compress(plain(time), compressed(time));
                }
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.error("Cleaning the backups of {} failed: {}", file, e.toString());
        }
    }

    private boolean isKept(Instant time, int newer) {
        return (maxBackups <= 0 || newer < maxBackups)
                && (!maxAge.isPositive() || !time.isBefore(clock.instant().minus(maxAge)));
    }

    private List<Instant> newestFirst() throws IOException {
        try (Stream<Path> files = Files.list(Objects.requireNonNull(file.getParent()))) {
            return files.filter(each -> Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS))
                    .flatMap(each -> timeIn(String.valueOf(each.getFileName())).stream())
                    .distinct()
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    private Optional<Instant> timeIn(String name) {
        String suffix = name.endsWith(extension + COMPRESSED) ? extension + COMPRESSED : extension;
        int end = name.length() - suffix.length();
        if (!name.startsWith(prefix) || !name.endsWith(suffix) || end < prefix.length()) {
            return Optional.empty();
        }
        try {
            return Optional.of(times.parse(name.substring(prefix.length(), end), Instant::from));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /// The plain file goes last, so a compression that was cut off is done again.
    private static void compress(Path plain, Path compressed) throws IOException {
        Files.deleteIfExists(compressed);
        Files.createFile(
                compressed,
                PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(plain)));
        try (var target = new FileOutputStream(compressed.toFile());
                var gzip = new GZIPOutputStream(target, 64 * 1024)) {
            Files.copy(plain, gzip);
            gzip.finish();
            target.getFD().sync();
        } catch (IOException failure) {
            Files.deleteIfExists(compressed);
            throw failure;
        }
        Files.delete(plain);
    }

    @Override
    public void close() {
        cleaner.shutdown();
        Waiting.unlessInterrupted(
                () -> cleaner.awaitTermination(CLOSE_WAIT_SECONDS, TimeUnit.SECONDS));
    }
}

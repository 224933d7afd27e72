package io.leme.store.cli;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Context;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.RollingPolicyBase;
import ch.qos.logback.core.rolling.RolloverFailure;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.Duration;
import ch.qos.logback.core.util.FileSize;
import io.leme.store.config.LogOutputs.Rotation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.LoggerFactory;

/// Rotates a file of the log as etcd does: a full `etcd.log` becomes
/// `etcd-2025-01-31T12-00-00.000.log`, and backups beyond a number or an age are deleted. Logback's
/// own policies limit either the number or the age.
///
/// Threads: backups are compressed and deleted in the background, so that no logging thread waits.
final class LogRotation extends RollingPolicyBase {
    private static final String COMPRESSED = ".gz";

    private final Path file;
    private final Rotation rotation;
    private final Clock clock;
    private final DateTimeFormatter times;
    private final String prefix;
    private final String extension;

    LogRotation(Path file, Rotation rotation, Clock clock) {
        this.file = file.toAbsolutePath();
        this.rotation = rotation;
        this.clock = clock;
        this.times =
                DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSS")
                        .withZone(rotation.localTime() ? clock.getZone() : ZoneOffset.UTC);
        String name = file.getFileName().toString();
        int dot = name.contains(".") ? name.lastIndexOf('.') : name.length();
        this.prefix = name.substring(0, dot) + "-";
        this.extension = name.substring(dot);
    }

    /// An appender with this policy, which is not started yet.
    FileAppender<ILoggingEvent> appender(Context logback) {
        SizeBasedTriggeringPolicy<ILoggingEvent> full = new SizeBasedTriggeringPolicy<>();
        full.setContext(logback);
        full.setMaxFileSize(new FileSize(rotation.maxBytes()));
        // By default the size is checked once a minute.
        full.setCheckIncrement(Duration.buildByMilliseconds(0));
        full.start();
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        appender.setName(file.toString());
        appender.setFile(file.toString());
        appender.setRollingPolicy(this);
        appender.setTriggeringPolicy(full);
        setContext(logback);
        setParent(appender);
        start();
        return appender;
    }

    @Override
    public String getActiveFileName() {
        return file.toString();
    }

    @Override
    public void rollover() {
        try {
            Files.move(file, file.resolveSibling(backupName(clock.instant())));
        } catch (IOException failure) {
            throw new RolloverFailure("cannot rename " + file, failure);
        }
        Thread.ofPlatform().daemon().name("log-rotation").start(this::cleanUp);
    }

    /// Deletes the backups that are not kept, and compresses the others.
    synchronized void cleanUp() {
        String oldest = backupName(clock.instant().minus(rotation.maxAge()));
        try {
            int kept = 0;
            for (Path backup : backups()) {
                String name = backup.getFileName().toString();
                if ((rotation.maxBackups() > 0 && kept == rotation.maxBackups())
                        || (rotation.maxAge().isPositive() && name.compareTo(oldest) < 0)) {
                    Files.delete(backup);
                    continue;
                }
                kept++;
                if (rotation.compress() && !name.endsWith(COMPRESSED)) {
                    compress(backup);
                }
            }
        } catch (IOException failure) {
            LoggerFactory.getLogger(LogRotation.class)
                    .warn("cannot clean up the backups of {}: {}", file, failure.toString());
        }
    }

    /// The newest first.
    private List<Path> backups() throws IOException {
        Pattern names =
                Pattern.compile(
                        Pattern.quote(prefix)
                                + "\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\d\\.\\d{3}"
                                + Pattern.quote(extension)
                                + "(\\.gz)?");
        try (Stream<Path> files = Files.list(file.getParent())) {
            return files.filter(each -> names.matcher(each.getFileName().toString()).matches())
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    private String backupName(Instant time) {
        return prefix + times.format(time) + extension;
    }

    private static void compress(Path backup) throws IOException {
        Path target = backup.resolveSibling(backup.getFileName() + COMPRESSED);
        try (OutputStream compressed = new GZIPOutputStream(Files.newOutputStream(target))) {
            Files.copy(backup, compressed);
        }
        Files.delete(backup);
    }
}

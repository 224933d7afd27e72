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
import io.leme.common.process.LogBackups;
import io.leme.store.config.LogOutputs.Rotation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;

/// Rotates a file of the log as etcd does: a full `etcd.log` becomes
/// `etcd-2025-01-31T12-00-00.000.log`, and backups beyond a number or an age are deleted. Logback's
/// own policies limit either the number or the age.
///
/// Threads: backups are compressed and deleted in the background, so that no logging thread waits.
final class LogRotation extends RollingPolicyBase {

    private final Path file;
    private final Rotation rotation;
    final LogBackups backups;

    LogRotation(Path file, Rotation rotation, Clock clock) {
        this.file = file.toAbsolutePath();
        this.rotation = rotation;
        this.backups =
                new LogBackups(
                        this.file,
                        rotation.maxBackups(),
                        rotation.maxAge(),
                        rotation.compress(),
                        rotation.localTime() ? clock : clock.withZone(ZoneOffset.UTC));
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
            Files.move(file, backups.nextName());
        } catch (IOException failure) {
            throw new RolloverFailure("cannot rename " + file, failure);
        }
        backups.cleanLater();
    }
}

package io.leme.launcher.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/// Drops what a thread, and the threads that it starts, log below the level of warnings.
final class QuietThreads extends TurboFilter implements AutoCloseable {
    private static final InheritableThreadLocal<@Nullable QuietThreads> CURRENT =
            new InheritableThreadLocal<>();

    private final LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();

    private QuietThreads() {}

    /// Holds until the calling thread closes the result.
    static QuietThreads fromHere() {
        var filter = new QuietThreads();
        CURRENT.set(filter);
        filter.logs.addTurboFilter(filter);
        return filter;
    }

    @Override
    public FilterReply decide(
            Marker marker,
            Logger logger,
            Level level,
            String format,
            Object[] values,
            Throwable cause) {
        return !level.isGreaterOrEqual(Level.WARN) && equals(CURRENT.get())
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }

    @Override
    public void close() {
        logs.getTurboFilterList().remove(this);
        CURRENT.remove();
    }
}

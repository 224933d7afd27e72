package io.leme.store.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Passes the errors of Ratis to the outputs of the log: one line in ten seconds for each of its
/// classes, because it repeats an error for each message of a leader.
///
/// Only the first lines of a message and of its cause are kept, because further ones may print an
/// entry with its values. If the operator has asked for more than errors, all passes unchanged.
public final class RatisErrorAppender extends AppenderBase<ILoggingEvent> {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /// Parts of what Ratis reports when a member starts or stops, or declines a snapshot. The store
    /// logs a failed transfer itself.
    private static final List<String> ORDINARY =
            List.of(
                    "ServerNotReadyException",
                    "InterruptedException",
                    "ClosedByInterruptException",
                    "OpenCloseState$CloseTrace",
                    "Failed to notify StateMachine to InstallSnapshot");

    /// By the name of the logger. Guarded by the lock of the base class.
    private final Map<String, LastLine> lastLines = new HashMap<>();

    private record LastLine(long millis, long suppressedSince) {}

    @Override
    protected void append(ILoggingEvent event) {
        var loggers = (LoggerContext) getContext();
        Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
        if (loggers.getLogger("org.apache.ratis").isWarnEnabled()) {
            root.callAppenders(event);
            return;
        }
        String line = lineOf(event);
        if (ORDINARY.stream().anyMatch(line::contains)) {
            return;
        }
        String source = event.getLoggerName();
        LastLine last = lastLines.get(source);
        // The absolute value, because the clock may have been set back.
        if (last != null && Math.abs(event.getTimeStamp() - last.millis) < INTERVAL.toMillis()) {
            lastLines.put(source, new LastLine(last.millis, last.suppressedSince + 1));
            return;
        }
        lastLines.put(source, new LastLine(event.getTimeStamp(), 0));
        if (last != null && last.suppressedSince > 0) {
            line += " (" + last.suppressedSince + " earlier errors were suppressed)";
        }
        root.callAppenders(
                new LoggingEvent(
                        Logger.FQCN, loggers.getLogger(source), Level.ERROR, line, null, null));
    }

    private static String lineOf(ILoggingEvent event) {
        String message = firstLine(event.getFormattedMessage());
        IThrowableProxy cause = event.getThrowableProxy();
        if (cause == null) {
            return message;
        }
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return message + ": " + firstLine(cause.getClassName() + ": " + cause.getMessage());
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }
}

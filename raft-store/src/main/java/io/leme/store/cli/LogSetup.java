package io.leme.store.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import io.leme.store.config.MemberSettings.LogFormat;
import io.leme.store.config.MemberSettings.Telemetry;
import io.leme.store.telemetry.JsonLogEncoder;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/// Configures the log of the process from the flags of its member.
public final class LogSetup {
    private LogSetup() {}

    /// Redirects `java.util.logging`, which some libraries use, to SLF4J.
    public static void redirectLibraries() {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
    }

    /// Applies the level and the format.
    public static void apply(Telemetry telemetry) {
        if (!(LoggerFactory.getLogger("io.leme") instanceof Logger ours)) {
            return;
        }
        ours.setLevel(
                switch (telemetry.logLevel()) {
                    case DEBUG -> Level.DEBUG;
                    case INFO -> Level.INFO;
                    case WARN -> Level.WARN;
                    case ERROR -> Level.ERROR;
                });
        if (telemetry.logFormat() == LogFormat.JSON) {
            Logger root = ours.getLoggerContext().getLogger(Logger.ROOT_LOGGER_NAME);
            root.iteratorForAppenders().forEachRemaining(LogSetup::writeJson);
        }
    }

    private static void writeJson(Appender<ILoggingEvent> appender) {
        if (appender instanceof OutputStreamAppender<ILoggingEvent> stream) {
            JsonLogEncoder lines = new JsonLogEncoder();
            lines.setContext(stream.getContext());
            lines.start();
            stream.setEncoder(lines);
        }
    }
}

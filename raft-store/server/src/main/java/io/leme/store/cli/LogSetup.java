package io.leme.store.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.LogOutputs;
import io.leme.store.config.MemberSettings.LogFormat;
import io.leme.store.config.MemberSettings.LogLevel;
import io.leme.store.config.MemberSettings.Telemetry;
import io.leme.store.telemetry.JsonLogEncoder;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/// Configures the log of the process from the flags of its member.
public final class LogSetup {
    /// As in `logback.xml`, which applies until the flags are read.
    private static final String PATTERN =
            "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} - %msg%n";

    private LogSetup() {}

    /// Redirects `java.util.logging`, which some libraries use, to SLF4J.
    public static void redirectLibraries() {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
    }

    /// Applies the level, the format and the outputs.
    ///
    /// @throws InvalidSettingsException when a file cannot be written
    public static void apply(Telemetry telemetry) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            apply(telemetry, context);
        }
    }

    static void apply(Telemetry telemetry, LoggerContext context) {
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        context.getLogger("io.leme")
                .setLevel(
                        switch (telemetry.logLevel()) {
                            case DEBUG -> Level.DEBUG;
                            case INFO -> Level.INFO;
                            case WARN -> Level.WARN;
                            case ERROR -> Level.ERROR;
                        });
        if (telemetry.logLevel() == LogLevel.ERROR) {
            root.setLevel(Level.ERROR);
        }
        LogFormat format = telemetry.logFormat();
        if (format == LogFormat.TEXT && telemetry.logOutputs().equals(LogOutputs.DEFAULT)) {
            return;
        }
        List<OutputStreamAppender<ILoggingEvent>> appenders =
                appenders(telemetry.logOutputs(), context);
        appenders.forEach(appender -> start(appender, format, context));
        root.detachAndStopAllAppenders();
        appenders.forEach(root::addAppender);
    }

    private static List<OutputStreamAppender<ILoggingEvent>> appenders(
            LogOutputs outputs, LoggerContext context) {
        List<OutputStreamAppender<ILoggingEvent>> appenders = new ArrayList<>();
        if (outputs.standardError()) {
            appenders.add(console("System.err"));
        }
        if (outputs.standardOutput()) {
            appenders.add(console("System.out"));
        }
        for (Path file : outputs.files()) {
            appenders.add(
                    outputs.rotation()
                            .map(rotation ->
                                    new LogRotation(
                                                    file,
                                                    rotation,
                                                    Clock.system(ZoneId.systemDefault()))
                                            .appender(context))
                            .orElseGet(() -> file(file)));
        }
        return appenders;
    }

    private static ConsoleAppender<ILoggingEvent> console(String target) {
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setName(target);
        appender.setTarget(target);
        return appender;
    }

    private static FileAppender<ILoggingEvent> file(Path file) {
        FileAppender<ILoggingEvent> appender = new FileAppender<>();
        appender.setName(file.toString());
        appender.setFile(file.toString());
        return appender;
    }

    private static void start(
            OutputStreamAppender<ILoggingEvent> appender, LogFormat format, LoggerContext context) {
        appender.setContext(context);
        appender.setEncoder(encoder(format, context));
        appender.start();
        if (!appender.isStarted()) {
            throw new InvalidSettingsException(
                    "--log-outputs: cannot write to " + appender.getName());
        }
    }

    private static Encoder<ILoggingEvent> encoder(LogFormat format, LoggerContext context) {
        EncoderBase<ILoggingEvent> encoder =
                switch (format) {
                    case JSON -> new JsonLogEncoder();
                    case TEXT -> {
                        PatternLayoutEncoder lines = new PatternLayoutEncoder();
                        lines.setPattern(PATTERN);
                        yield lines;
                    }
                };
        encoder.setContext(context);
        encoder.start();
        return encoder;
    }
}

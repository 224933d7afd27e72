package io.leme.launcher.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.JsonEscapeUtil;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.slf4j.Logger;

/// The log in the JSON format of Kubernetes: one object a line, with `ts`, `caller` and `msg`. An
/// error has `err` if it has a cause, and everything else has its verbosity in `v`.
final class JsonLog extends LayoutBase<ILoggingEvent> {
    private static final int MAX_LINE_BYTES = 16 * 1024;

    /// The verbosity from which `--v` turns the level DEBUG on.
    private static final int DEBUG_VERBOSITY = 4;

    /// Writes the log of a context in this format from now on.
    static void install(LoggerContext context, OutputStream target) {
        var encoder = new LayoutWrappingEncoder<ILoggingEvent>();
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setLayout(new JsonLog());
        var appender = new OutputStreamAppender<ILoggingEvent>();
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.setOutputStream(target);
        appender.start();
        ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.detachAndStopAllAppenders();
        root.addAppender(appender);
    }

    /// A stream whose lines become messages, for what is printed and not logged.
    static PrintStream lines(Consumer<String> log) {
        var line = new ByteArrayOutputStream();
        return new PrintStream(
                new OutputStream() {
                    @Override
                    public void write(int next) {
                        if (next != '\n') {
                            line.write(next);
                        }
                        if (next == '\n' || line.size() >= MAX_LINE_BYTES) {
                            String text = line.toString(StandardCharsets.UTF_8).strip();
                            line.reset();
                            log.accept(text);
                        }
                    }
                },
                true,
                StandardCharsets.UTF_8);
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        var json = new StringBuilder("{\"ts\":").append(event.getTimeStamp());
        StackTraceElement[] callers = event.getCallerData();
        if (callers.length > 0) {
            add(json, "caller", callers[0].getFileName() + ":" + callers[0].getLineNumber());
        }
        add(json, "msg", String.valueOf(event.getFormattedMessage()));
        if (!event.getLevel().isGreaterOrEqual(Level.ERROR)) {
            json.append(",\"v\":")
                    .append(event.getLevel().isGreaterOrEqual(Level.INFO) ? 0 : DEBUG_VERBOSITY);
        }
        if (event.getThrowableProxy() != null) {
            add(json, "err", ThrowableProxyUtil.asString(event.getThrowableProxy()).strip());
        }
        return json.append("}\n").toString();
    }

    private static void add(StringBuilder json, String name, String value) {
        json.append(",\"")
                .append(name)
                .append("\":\"")
                .append(JsonEscapeUtil.jsonEscapeString(value))
                .append('"');
    }
}

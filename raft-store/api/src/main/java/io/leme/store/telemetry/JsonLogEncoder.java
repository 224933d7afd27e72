package io.leme.store.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import org.slf4j.event.KeyValuePair;

/// Writes each log event as a JSON object on a line of its own, with the field names of etcd's log:
/// `level`, `ts`, `logger`, `caller`, `msg`, then the key-value pairs of the event, and `error` and
/// `stacktrace` for an exception.
///
/// Threads: any; it has no state between events.
public final class JsonLogEncoder extends EncoderBase<ILoggingEvent> {
    private static final byte[] NOTHING = {};
    private static final int USUAL_BYTES = 256;

    private final JsonFactory json = new JsonFactory();

    @Override
    public byte[] headerBytes() {
        return NOTHING;
    }

    @Override
    public byte[] footerBytes() {
        return NOTHING;
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        ByteArrayOutputStream line = new ByteArrayOutputStream(USUAL_BYTES);
        try (JsonGenerator object = json.createGenerator(line)) {
            object.writeStartObject();
            write(event, object);
            object.writeEndObject();
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        }
        line.writeBytes("\n".getBytes(UTF_8));
        return line.toByteArray();
    }

    private static void write(ILoggingEvent event, JsonGenerator object) throws IOException {
        object.writeStringField("level", event.getLevel().toString().toLowerCase(Locale.ROOT));
        object.writeStringField("ts", event.getInstant().toString());
        object.writeStringField("logger", event.getLoggerName());
        object.writeStringField("caller", caller(event));
        object.writeStringField("msg", event.getFormattedMessage());
        if (event.getKeyValuePairs() != null) {
            for (KeyValuePair fact : event.getKeyValuePairs()) {
                object.writeFieldName(fact.key);
                write(fact.value, object);
            }
        }
        IThrowableProxy thrown = event.getThrowableProxy();
        if (thrown != null) {
            object.writeStringField("error", thrown.getClassName() + ": " + thrown.getMessage());
            object.writeStringField("stacktrace", ThrowableProxyUtil.asString(thrown));
        }
    }

    /// The file and the line that logged the event; the logger, if they are unknown.
    private static String caller(ILoggingEvent event) {
        StackTraceElement[] calls = event.getCallerData();
        return calls.length == 0 || calls[0].getFileName() == null
                ? event.getLoggerName()
                : calls[0].getFileName() + ":" + calls[0].getLineNumber();
    }

    private static void write(Object value, JsonGenerator to) throws IOException {
        switch (value) {
            case Integer number -> to.writeNumber(number);
            case Long number -> to.writeNumber(number);
            case Iterable<?> many -> {
                to.writeStartArray();
                for (Object one : many) {
                    write(one, to);
                }
                to.writeEndArray();
            }
            default -> to.writeString(value.toString());
        }
    }
}

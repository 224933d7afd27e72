package io.leme.store.tracing;

import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The headers of the W3C trace context that a client sends.
record TraceContextHeaders(String parent, @Nullable String state) {
    static final TextMapGetter<TraceContextHeaders> READER = new Reader();

    private static final class Reader implements TextMapGetter<TraceContextHeaders> {
        @Override
        public Iterable<String> keys(TraceContextHeaders trace) {
            return List.of("traceparent", "tracestate");
        }

        @Override
        public @Nullable String get(@Nullable TraceContextHeaders trace, String name) {
            if (trace == null) {
                return null;
            }
            return switch (name) {
                case "traceparent" -> trace.parent;
                case "tracestate" -> trace.state;
                default -> null;
            };
        }
    }
}

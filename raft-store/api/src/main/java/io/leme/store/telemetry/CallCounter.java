package io.leme.store.telemetry;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.concurrent.atomic.LongAdder;

/// Counts the started calls of one RPC method and their messages, as go-grpc-prometheus does.
///
/// Threads: any.
public final class CallCounter {
    private final LongAdder started = new LongAdder();
    private final LongAdder received = new LongAdder();
    private final LongAdder sent = new LongAdder();

    /// @param type `unary`, `server_stream` or `bidi_stream`
    public CallCounter(MeterRegistry registry, String type, String service, String method) {
        Tags tags = Tags.of("grpc_type", type, "grpc_service", service, "grpc_method", method);
        FunctionCounter.builder("grpc_server_started", started, LongAdder::sum)
                .tags(tags)
                .description("RPCs started on the server.")
                .register(registry);
        FunctionCounter.builder("grpc_server_msg_received", received, LongAdder::sum)
                .tags(tags)
                .description("Messages received on the server.")
                .register(registry);
        FunctionCounter.builder("grpc_server_msg_sent", sent, LongAdder::sum)
                .tags(tags)
                .description("Messages sent by the server.")
                .register(registry);
    }

    public void started() {
        started.increment();
    }

    public void received() {
        received.increment();
    }

    public void sent(int messages) {
        sent.add(messages);
    }
}

package io.leme.store.rpc.telemetry;

import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.leme.store.telemetry.CallCounter;
import io.leme.store.telemetry.Metrics;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/// Counts the messages of calls and their bytes on the wire. There is one tracer for each method,
/// so that nothing is allocated for a call.
///
/// Threads: any.
public final class CallTraffic extends ServerStreamTracer.Factory {
    private static final ServerStreamTracer UNCOUNTED = new ServerStreamTracer() {};

    private final Map<String, MethodTracer> tracers = new HashMap<>();

    /// @param calls the counters by full method name
    public CallTraffic(Metrics metrics, Map<String, CallCounter> calls) {
        LongAdder received = new LongAdder();
        LongAdder sent = new LongAdder();
        metrics.counter(
                "etcd_network_client_grpc_received_bytes",
                "Bytes of messages received from clients.",
                received::sum);
        metrics.counter(
                "etcd_network_client_grpc_sent_bytes",
                "Bytes of messages sent to clients.",
                sent::sum);
        calls.forEach((method, counter) ->
                tracers.put(method, new MethodTracer(counter, received, sent)));
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        MethodTracer known = tracers.get(method);
        return known == null ? UNCOUNTED : known;
    }

    /// The counter for messages that are received or sent without gRPC's transport.
    public MethodTracer counter(String method) {
        return Objects.requireNonNull(tracers.get(method), method);
    }

    /// Counts sent messages and their bytes.
    @FunctionalInterface
    public interface SentMessages {
        void add(int messages, long bytes);
    }

    public static final class MethodTracer extends ServerStreamTracer implements SentMessages {
        private final CallCounter calls;
        private final LongAdder receivedBytes;
        private final LongAdder sentBytes;

        public MethodTracer(CallCounter calls, LongAdder receivedBytes, LongAdder sentBytes) {
            this.calls = calls;
            this.receivedBytes = receivedBytes;
            this.sentBytes = sentBytes;
        }

        @Override
        public void inboundMessageRead(int number, long wireBytes, long uncompressedBytes) {
            calls.received();
            receivedBytes.add(wireBytes);
        }

        @Override
        public void outboundMessageSent(int number, long wireBytes, long uncompressedBytes) {
            add(1, wireBytes);
        }

        @Override
        public void add(int messages, long bytes) {
            calls.sent(messages);
            sentBytes.add(bytes);
        }
    }
}

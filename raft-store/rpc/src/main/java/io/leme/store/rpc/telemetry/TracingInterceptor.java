package io.leme.store.rpc.telemetry;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.leme.store.base.Ticker;
import io.leme.store.telemetry.CallTracer;
import io.leme.store.telemetry.CallTracer.Trace;
import java.util.List;
import java.util.Optional;

/// Reports calls to a trace collector, with their stages if they record them. Installed only if
/// tracing is enabled.
public final class TracingInterceptor implements ServerInterceptor {
    private static final Metadata.Key<String> PARENT =
            Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> STATE =
            Metadata.Key.of("tracestate", Metadata.ASCII_STRING_MARSHALLER);

    private final Ticker ticker;
    private final CallTracer traces;
    private final CurrentStages current;

    public TracingInterceptor(CallTracer traces, CurrentStages current, Ticker ticker) {
        this.ticker = ticker;
        this.traces = traces;
        this.current = current;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        Optional<Trace> trace = traces.start(method, metadata.get(PARENT), metadata.get(STATE));
        if (trace.isEmpty()) {
            return next.startCall(call, metadata);
        }
        long beganNanos = ticker.nanos();
        return CallEnd.observe(
                call, metadata, next, status -> end(trace.get(), status, beganNanos));
    }

    private void end(Trace trace, Status status, long beganNanos) {
        long now = ticker.nanos();
        trace.end(
                status.getCode().value(),
                current.staged().map(result -> result.stages(beganNanos, now)).orElse(List.of()));
    }
}

package io.leme.store.rpc.telemetry;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.leme.store.base.Ticker;
import io.leme.store.telemetry.Metrics;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/// Measures the latency of calls by method (etcd: `--metrics=extensive`).
public final class CallLatencyMetrics implements ServerInterceptor {
    private final Map<String, LongConsumer> latencies = new HashMap<>();
    private final Ticker ticker;

    public CallLatencyMetrics(
            Metrics metrics, Collection<ServiceDescriptor> services, Ticker ticker) {
        this.ticker = ticker;
        for (ServiceDescriptor service : services) {
            for (MethodDescriptor<?, ?> method : service.getMethods()) {
                latencies.put(
                        method.getFullMethodName(),
                        metrics.callTimes(
                                CallMetrics.type(method.getType()),
                                service.getName(),
                                String.valueOf(method.getBareMethodName())));
            }
        }
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        LongConsumer latency = latencies.get(call.getMethodDescriptor().getFullMethodName());
        if (latency == null) {
            return next.startCall(call, metadata);
        }

        long started = ticker.nanos();
        if (call.getMethodDescriptor().getType() != MethodDescriptor.MethodType.UNARY) {
            return CallEnd.observe(
                    call, metadata, next, status -> latency.accept(ticker.nanos() - started));
        }
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        latency.accept(ticker.nanos() - started);
                        super.close(status, trailers);
                    }
                },
                metadata);
    }
}

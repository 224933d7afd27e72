package io.leme.store.rpc.telemetry;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.leme.store.telemetry.CallCounter;
import io.leme.store.telemetry.Metrics;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// Counts calls by method and status code. Each method has its series from the start.
public final class CallMetrics implements ServerInterceptor {
    private final Map<String, CallCounter> counters = new HashMap<>();
    private final Map<String, HandledCalls> handled = new LinkedHashMap<>();
    private final SlowCallLog slowCalls;
    private final ClientVersions versions = new ClientVersions();

    public CallMetrics(
            Metrics metrics, Collection<ServiceDescriptor> services, SlowCallLog slowCalls) {
        this.slowCalls = slowCalls;
        metrics.counters(
                "etcd_server_client_requests_total",
                "Calls, by the version that their clients say they have.",
                versions::addTo);
        for (ServiceDescriptor service : services) {
            for (MethodDescriptor<?, ?> method : service.getMethods()) {
                String type = type(method.getType());
                String name = String.valueOf(method.getBareMethodName());
                counters.put(
                        method.getFullMethodName(), metrics.calls(type, service.getName(), name));
                handled.put(
                        method.getFullMethodName(),
                        new HandledCalls(type, service.getName(), name));
            }
        }
        metrics.counters(
                "grpc_server_handled_total",
                "RPCs completed on the server, by code.",
                series -> handled.values().forEach(method -> method.addTo(series)));
    }

    /// Creates the counters of the messages of the same calls.
    public CallTraffic traffic(Metrics metrics) {
        return new CallTraffic(metrics, counters);
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        CallCounter counter = counters.get(method);
        HandledCalls ended = handled.get(method);
        if (counter == null || ended == null) {
            return next.startCall(call, metadata);
        }

        counter.started();
        boolean unary = call.getMethodDescriptor().getType() == MethodType.UNARY;
        versions.count(unary, metadata);
        if (!unary) {
            return CallEnd.observe(call, metadata, next, ended::count);
        }
        long started = slowCalls.started();
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        ended.count(status);
                        super.close(status, trailers);
                        slowCalls.ended(method, status, started);
                    }
                },
                metadata);
    }

    /// The spelling of gRPC for Go.
    static String type(MethodType type) {
        return switch (type) {
            case SERVER_STREAMING -> "server_stream";
            case CLIENT_STREAMING -> "client_stream";
            case BIDI_STREAMING -> "bidi_stream";
            case UNARY, UNKNOWN -> "unary";
        };
    }

    /// The spelling of gRPC for Go.
    public static String name(Status.Code code) {
        return switch (code) {
            case OK -> "OK";
            case CANCELLED -> "Canceled";
            case UNKNOWN -> "Unknown";
            case INVALID_ARGUMENT -> "InvalidArgument";
            case DEADLINE_EXCEEDED -> "DeadlineExceeded";
            case NOT_FOUND -> "NotFound";
            case ALREADY_EXISTS -> "AlreadyExists";
            case PERMISSION_DENIED -> "PermissionDenied";
            case RESOURCE_EXHAUSTED -> "ResourceExhausted";
            case FAILED_PRECONDITION -> "FailedPrecondition";
            case ABORTED -> "Aborted";
            case OUT_OF_RANGE -> "OutOfRange";
            case UNIMPLEMENTED -> "Unimplemented";
            case INTERNAL -> "Internal";
            case UNAVAILABLE -> "Unavailable";
            case DATA_LOSS -> "DataLoss";
            case UNAUTHENTICATED -> "Unauthenticated";
        };
    }
}

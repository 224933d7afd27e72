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
import io.leme.store.base.Ticker;
import io.leme.store.telemetry.CallCounter;
import io.leme.store.telemetry.Labels;
import io.leme.store.telemetry.Metrics;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Counts calls by method and status code, and optionally measures their latency. Each method has
/// its series from the start.
public final class CallMetrics implements ServerInterceptor {
    private final Map<String, CallCounter> counters = new HashMap<>();
    private final Map<String, HandledCalls> handled = new LinkedHashMap<>();
    private final Ticker ticker;
    private final SlowCallLog slowCalls;
    private final ClientVersions versions = new ClientVersions();

    /// @param timed whether latencies are measured (etcd: `--metrics=extensive`)
    public CallMetrics(
            Metrics metrics,
            Collection<ServiceDescriptor> services,
            SlowCallLog slowCalls,
            boolean timed,
            Ticker ticker) {
        this.ticker = ticker;
        this.slowCalls = slowCalls;
        metrics.counters(
                "etcd_server_client_requests_total",
                "Client requests, by client API version.",
                versions::addTo);
        for (ServiceDescriptor service : services) {
            for (MethodDescriptor<?, ?> method : service.getMethods()) {
                String type = type(method.getType());
                String name = String.valueOf(method.getBareMethodName());
                counters.put(
                        method.getFullMethodName(), metrics.calls(type, service.getName(), name));
                LongConsumer latency =
                        timed ? metrics.callTimes(type, service.getName(), name) : null;
                handled.put(
                        method.getFullMethodName(),
                        new HandledCalls(type, service.getName(), name, latency));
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
        long started = slowCalls.started();
        if (!unary) {
            return CallEnd.observe(call, metadata, next, status -> ended.count(status, started));
        }
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        ended.count(status, started);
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

    /// Counts calls by the client version that their metadata states (etcd:
    /// `client_requests_total`). The number of versions that are counted separately is bounded,
    /// since a client may send any text.
    ///
    /// Threads: any.
    static final class ClientVersions {
        private static final Metadata.Key<String> VERSION =
                Metadata.Key.of("client-api-version", Metadata.ASCII_STRING_MARSHALLER);

        private static final String UNKNOWN = "unknown";
        private static final String OTHER = "other";
        private static final int MAX_VERSIONS = 50;
        private static final int MAX_VERSION_LENGTH = 100;

        private final Map<String, LongAdder> unary = new ConcurrentHashMap<>();
        private final Map<String, LongAdder> streams = new ConcurrentHashMap<>();

        void count(boolean isUnary, Metadata metadata) {
            String stated = metadata.get(VERSION);
            count(isUnary ? unary : streams, stated == null ? UNKNOWN : stated);
        }

        private static void count(Map<String, LongAdder> counts, String version) {
            LongAdder known = counts.get(version);
            if (known == null) {
                boolean fits =
                        counts.size() < MAX_VERSIONS && version.length() <= MAX_VERSION_LENGTH;
                String kept = fits ? version : OTHER;
                known = counts.computeIfAbsent(kept, fresh -> new LongAdder());
            }
            known.increment();
        }

        void addTo(Map<Labels, Number> totals) {
            addTo(totals, "unary", unary);
            addTo(totals, "stream", streams);
        }

        private static void addTo(
                Map<Labels, Number> totals, String type, Map<String, LongAdder> counts) {
            counts.forEach((version, count) ->
                    totals.put(
                            Labels.of("type", type).and("client_api_version", version),
                            count.sum()));
        }
    }

    /// Counts the ended calls of one method by status code. As in etcd, each code has its series
    /// from the start, because `rate()` misses the first increase of a series that appears with it.
    ///
    /// Threads: any.
    private final class HandledCalls {
        private final Map<Status.Code, LongAdder> counts = new EnumMap<>(Status.Code.class);
        private final Map<Status.Code, Labels> labels = new ConcurrentHashMap<>();
        private final String type;
        private final String service;
        private final String method;
        private final @Nullable LongConsumer latency;

        HandledCalls(String type, String service, String method, @Nullable LongConsumer latency) {
            this.type = type;
            this.service = service;
            this.method = method;
            this.latency = latency;
            for (Status.Code code : Status.Code.values()) {
                counts.put(code, new LongAdder());
            }
        }

        void count(Status status, long startedNanos) {
            Objects.requireNonNull(counts.get(status.getCode())).increment();
            if (latency != null) {
                latency.accept(ticker.nanos() - startedNanos);
            }
        }

        void addTo(Map<Labels, Number> series) {
            counts.forEach((code, count) ->
                    series.put(labels.computeIfAbsent(code, this::labels), count.sum()));
        }

        private Labels labels(Status.Code code) {
            return Labels.of("grpc_code", CallMetrics.name(code))
                    .and("grpc_method", method)
                    .and("grpc_service", service)
                    .and("grpc_type", type);
        }
    }
}

package io.leme.store.rpc.http2;

import io.grpc.Attributes;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.leme.common.http2.UnaryFastPath;
import io.leme.store.rpc.kv.RangeHandler;
import io.leme.store.rpc.telemetry.CallTraffic;
import io.leme.store.rpc.telemetry.CallTraffic.MethodTracer;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.netty.util.AsciiString;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The unary methods of etcd's KV service, by their paths, for [UnaryFastPath].
public final class UnaryMethods {
    private static final String SERVICE = KVGrpc.SERVICE_NAME;

    private final Map<AsciiString, Method<?, ?>> byPath = new HashMap<>();

    /// A method and how to call it.
    record Method<ReqT, RespT>(
            MethodDescriptor<ReqT, RespT> descriptor,
            ServerCallHandler<ReqT, RespT> handler,
            MethodTracer messages) {
        /// False for requests whose response is read while gRPC sends it.
        boolean isSupported(@Nullable ReqT request) {
            return !(request instanceof RangeRequest range && RangeHandler.isReadWhileSent(range));
        }
    }

    /// @param interceptors in the order in which a server gets them: the last one runs first
    public UnaryMethods(
            List<ServerServiceDefinition> services,
            List<ServerInterceptor> interceptors,
            CallTraffic traffic) {
        services.stream()
                .filter(service -> service.getServiceDescriptor().getName().equals(SERVICE))
                .map(service -> ServerInterceptors.intercept(service, interceptors))
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getMethodDescriptor().getType() == MethodType.UNARY)
                .forEach(method -> {
                    String name = method.getMethodDescriptor().getFullMethodName();
                    byPath.put(AsciiString.of("/" + name), callable(method, traffic.counter(name)));
                });
    }

    private static <ReqT, RespT> Method<ReqT, RespT> callable(
            ServerMethodDefinition<ReqT, RespT> method, MethodTracer messages) {
        return new Method<>(method.getMethodDescriptor(), method.getServerCallHandler(), messages);
    }

    /// @param attributes of a connection, for its calls
    public UnaryFastPath.Calls calls(Attributes attributes) {
        return (path, stream, headers) -> {
            CharSequence name = headers.path();
            Method<?, ?> method = name == null ? null : byPath.get(AsciiString.of(name));
            return method == null
                    ? null
                    : new UnaryCall<>(path, stream, method, headers, attributes);
        };
    }
}

package io.leme.store.rpc.top;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.leme.store.service.CallerAuthenticator;

/// Makes the in-process calls of a service count for the client of that service. It intercepts both
/// the service and its channel.
public record OriginForwarder(CallerAuthenticator callers)
        implements ServerInterceptor, ClientInterceptor {
    private static final Context.Key<CallOrigin> CURRENT = Context.key("origin");

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        Context named =
                Context.current().withValue(CURRENT, new CallOrigin(call, metadata, callers));
        return Contexts.interceptCall(named, call, metadata, next);
    }

    @Override
    public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
            MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
        CallOrigin origin = CURRENT.get();
        return (origin == null ? next : CallOrigin.onBehalfOf(origin.name(), next))
                .newCall(method, options);
    }
}

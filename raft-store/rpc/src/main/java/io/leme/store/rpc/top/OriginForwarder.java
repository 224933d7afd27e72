package io.leme.store.rpc.top;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;

/// Makes the in-process calls of a service count for the client of that service.
public final class OriginForwarder implements ClientInterceptor {

    @Override
    public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
            MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
        CallOrigin origin = CallOrigin.CURRENT.get();
        return (origin == null
                        ? next
                        : CallOrigin.onBehalfOf(origin.name(), CallOrigin.inCurrentSpace(next)))
                .newCall(method, options);
    }
}

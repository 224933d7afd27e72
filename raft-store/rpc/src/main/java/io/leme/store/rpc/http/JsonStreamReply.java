package io.leme.store.rpc.http;

import io.grpc.ClientCall;
import io.leme.common.etcdjson.GatewayPaths;
import java.util.List;

/// Sends all requests of a stream, and writes its responses as lines of JSON.
record JsonStreamReply<ReqT, RespT>(GatewayCall<ReqT, RespT> target, List<ReqT> requests)
        implements HttpReply.Stream {
    @Override
    public Runnable start(HttpReply.Sink sink) {
        ClientCall<ReqT, RespT> call = target.newCall();
        call.start(new JsonLineWriter<>(call, sink), target.metadata());
        call.request(1);
        requests.forEach(call::sendMessage);
        call.halfClose();
        return () -> call.cancel("the client has disconnected", null);
    }

    @Override
    public boolean isEndless() {
        return GatewayPaths.isEndless(target.method());
    }
}

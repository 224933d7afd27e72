package io.leme.store.rpc.http;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.leme.common.etcdjson.EtcdJson;
import io.netty.handler.codec.http.HttpResponseStatus;

/// Writes the responses of a stream as lines of JSON. Each is requested from gRPC when the one
/// before has been written. As in etcd, an error before the first response decides the HTTP status:
/// clients such as Patroni look at nothing else to see that their token has expired.
class JsonLineWriter<RespT> extends ClientCall.Listener<RespT> {
    private final ClientCall<?, RespT> call;
    private final HttpReply.Sink sink;
    private boolean begun;

    JsonLineWriter(ClientCall<?, RespT> call, HttpReply.Sink sink) {
        this.call = call;
        this.sink = sink;
    }

    @Override
    public void onMessage(RespT message) {
        begin(HttpResponseStatus.OK);
        sink.write(EtcdJson.streamResult(message), () -> call.request(1));
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        begin(JsonResponses.httpStatus(status));
        if (!status.isOk()) {
            sink.write(EtcdJson.streamError(status), () -> {});
        }
        sink.end();
    }

    private void begin(HttpResponseStatus status) {
        if (!begun) {
            begun = true;
            sink.begin(status);
        }
    }
}

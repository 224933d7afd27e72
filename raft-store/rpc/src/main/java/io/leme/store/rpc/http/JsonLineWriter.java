package io.leme.store.rpc.http;

import com.google.protobuf.MessageLite;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.Statuses;
import io.leme.store.rpc.limit.DirectMemory;
import io.netty.handler.codec.http.HttpResponseStatus;

/// Writes the responses of a stream as lines of JSON. Each is requested from gRPC when the one
/// before has been written. As in etcd, an error before the first response decides the HTTP status:
/// clients such as Patroni look at nothing else to see that their token has expired.
class JsonLineWriter<RespT> extends ClientCall.Listener<RespT> {
    /// JSON takes about three times the bytes of a message, and is copied on its way.
    private static final int JSON_FACTOR = 6;

    private final ClientCall<?, RespT> call;
    private final HttpReply.Sink sink;
    private boolean begun;
    private boolean refused;

    JsonLineWriter(ClientCall<?, RespT> call, HttpReply.Sink sink) {
        this.call = call;
        this.sink = sink;
    }

    @Override
    public void onMessage(RespT message) {
        if (!DirectMemory.hasRoom(
                (long) JSON_FACTOR * ((MessageLite) message).getSerializedSize())) {
            refused = true;
            call.cancel("no memory for the response", null);
            return;
        }
        begin(HttpResponseStatus.OK);
        sink.write("{\"result\":" + JsonResponses.of(message) + "}", () -> call.request(1));
    }

    @Override
    public void onClose(Status closed, Metadata trailers) {
        Status status = refused ? Statuses.of(StoreError.NO_ROOM_FOR_ANSWER) : closed;
        begin(JsonResponses.httpStatus(status));
        if (!status.isOk()) {
            sink.write(JsonResponses.streamError(status), () -> {});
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

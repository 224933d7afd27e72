package io.leme.store.rpc.http;

import io.grpc.Status;
import io.leme.common.etcdjson.EtcdJson;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.Statuses;
import io.netty.handler.codec.http.HttpResponseStatus;

/// The errors of the JSON gateway as replies.
final class JsonResponses {
    private JsonResponses() {}

    static TextReply error(Status status) {
        return TextReply.json(httpStatus(status), EtcdJson.error(status));
    }

    static TextReply tooManyRequests() {
        return error(StoreError.TOO_MANY_REQUESTS);
    }

    static TextReply error(StoreError error) {
        return error(Statuses.of(error));
    }

    static HttpResponseStatus httpStatus(Status status) {
        EtcdJson.HttpStatus http = EtcdJson.httpStatus(status);
        return HttpResponseStatus.valueOf(http.code(), http.phrase());
    }
}

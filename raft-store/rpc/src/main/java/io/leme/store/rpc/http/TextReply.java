package io.leme.store.rpc.http;

import io.netty.handler.codec.http.HttpResponseStatus;

/// A complete HTTP response with a text body.
record TextReply(HttpResponseStatus status, String contentType, String body) implements HttpReply {
    static TextReply text(HttpResponseStatus status, String body) {
        return new TextReply(status, "text/plain; charset=utf-8", body);
    }

    /// With the status as its text.
    static TextReply of(HttpResponseStatus status) {
        return text(status, status + "\n");
    }

    static TextReply json(HttpResponseStatus status, String body) {
        return new TextReply(status, "application/json", body);
    }
}

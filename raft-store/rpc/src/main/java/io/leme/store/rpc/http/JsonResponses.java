package io.leme.store.rpc.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.util.JsonFormat;
import io.grpc.Status;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.Statuses;
import io.netty.handler.codec.http.HttpResponseStatus;

/// Formats messages and errors as etcd's gateway does.
final class JsonResponses {
    private static final HttpResponseStatus CLIENT_CLOSED_REQUEST =
            HttpResponseStatus.valueOf(499, "Client Closed Request");
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().omittingInsignificantWhitespace().preservingProtoFieldNames();

    private JsonResponses() {}

    static String of(Object message) {
        if (!(message instanceof MessageOrBuilder text)) {
            throw new IllegalStateException("not a message: " + message);
        }
        try {
            return PRINTER.print(text);
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("only Any can fail to print", impossible);
        }
    }

    /// `error` repeats the message, as in releases before 3.6.
    static TextReply error(Status status) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("error", message(status));
        body.put("code", status.getCode().value());
        body.put("message", message(status));
        body.putArray("details");
        return TextReply.json(httpStatus(status), body.toString());
    }

    static TextReply tooManyRequests() {
        return error(StoreError.TOO_MANY_REQUESTS);
    }

    static TextReply error(StoreError error) {
        return error(Statuses.of(error));
    }

    /// `code` is the field of 3.6, `grpc_code` and those of HTTP are those of older releases.
    static String streamError(Status status) {
        ObjectNode error = JsonNodeFactory.instance.objectNode();
        error.put("code", status.getCode().value());
        error.put("grpc_code", status.getCode().value());
        error.put("http_code", httpStatus(status).code());
        error.put("message", message(status));
        error.put("http_status", httpStatus(status).reasonPhrase());
        return JsonNodeFactory.instance.objectNode().<ObjectNode>set("error", error).toString();
    }

    private static String message(Status status) {
        String description = status.getDescription();
        return description == null ? status.getCode().toString() : description;
    }

    static HttpResponseStatus httpStatus(Status status) {
        return switch (status.getCode()) {
            case OK -> HttpResponseStatus.OK;
            case CANCELLED -> CLIENT_CLOSED_REQUEST;
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE ->
                    HttpResponseStatus.BAD_REQUEST;
            case DEADLINE_EXCEEDED -> HttpResponseStatus.GATEWAY_TIMEOUT;
            case NOT_FOUND -> HttpResponseStatus.NOT_FOUND;
            case ALREADY_EXISTS, ABORTED -> HttpResponseStatus.CONFLICT;
            case PERMISSION_DENIED -> HttpResponseStatus.FORBIDDEN;
            case UNAUTHENTICATED -> HttpResponseStatus.UNAUTHORIZED;
            case RESOURCE_EXHAUSTED -> HttpResponseStatus.TOO_MANY_REQUESTS;
            case UNIMPLEMENTED -> HttpResponseStatus.NOT_IMPLEMENTED;
            case UNAVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
            case UNKNOWN, INTERNAL, DATA_LOSS -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
        };
    }
}

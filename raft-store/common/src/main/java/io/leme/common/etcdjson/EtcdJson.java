package io.leme.common.etcdjson;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.util.JsonFormat;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Requests, responses and errors as etcd's JSON API has them: fields are named as in the protocol
/// files, 64-bit numbers are strings, bytes are base64, and default values are left out.
public final class EtcdJson {
    /// The limit of the body is the only one for its strings.
    private static final ObjectMapper JSON =
            new ObjectMapper(
                    JsonFactory.builder()
                            .streamReadConstraints(
                                    StreamReadConstraints.builder()
                                            .maxStringLength(Integer.MAX_VALUE)
                                            .build())
                            .build());

    /// Where a message of Jackson goes on about its own classes and settings.
    private static final Pattern PARSER_DETAILS =
            Pattern.compile(
                    " \\((start marker|for \\w+ starting|not recognized|consider enabling).*"
                            + "|: enable `.*|, from `[^`]*`");

    /// The requests of a body are parsed and queued at once. A body full of `{}` would have two
    /// million, which take many times its size in memory.
    private static final int MAX_REQUESTS = 100_000;

    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().omittingInsignificantWhitespace().preservingProtoFieldNames();

    /// An HTTP status with its reason phrase.
    public record HttpStatus(int code, String phrase) {}

    private EtcdJson() {}

    /// Parses the requests in a body. An empty body is an empty request.
    ///
    /// @throws IOException when it has anything else, or too many
    public static <ReqT> List<ReqT> requests(MethodDescriptor<ReqT, ?> method, ByteString body)
            throws IOException {
        if (!body.isValidUtf8()) {
            throw new IOException("invalid JSON: the body is not UTF-8");
        }
        List<ReqT> messages = new ArrayList<>();
        try (var texts = JSON.readerFor(JsonNode.class).<JsonNode>readValues(body.newInput())) {
            while (texts.hasNextValue()) {
                if (messages.size() == MAX_REQUESTS) {
                    throw new IOException("a body may have " + MAX_REQUESTS + " requests");
                }
                messages.add(message(method, texts.nextValue()));
            }
        } catch (JsonProcessingException malformed) {
            throw new IOException(describe(malformed), malformed);
        }
        if (messages.isEmpty()) {
            messages.add(message(method, JSON.createObjectNode()));
        }
        return messages;
    }

    private static String describe(JsonProcessingException malformed) {
        JsonLocation at = malformed.getLocation();
        String place =
                at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
        String reason = PARSER_DETAILS.matcher(malformed.getOriginalMessage()).replaceAll("");
        return "invalid JSON" + place + ": " + reason;
    }

    @SuppressWarnings("unchecked") // the prototype's builder builds its type
    private static <ReqT> ReqT message(MethodDescriptor<ReqT, ?> method, JsonNode json)
            throws IOException {
        if (!(method.getRequestMarshaller() instanceof PrototypeMarshaller<ReqT> marshaller)
                || !(marshaller.getMessagePrototype() instanceof Message prototype)) {
            throw new IllegalStateException("not a generated method: " + method);
        }
        return (ReqT) JsonMessageParser.parse(json, prototype);
    }

    public static String response(Object message) {
        if (!(message instanceof MessageOrBuilder text)) {
            throw new IllegalStateException("not a message: " + message);
        }
        try {
            return PRINTER.print(text);
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("only Any can fail to print", impossible);
        }
    }

    /// A response of a stream.
    public static String streamResult(Object message) {
        return "{\"result\":" + response(message) + "}";
    }

    /// `error` repeats the message, as in releases before 3.6.
    public static String error(Status status) {
        ObjectNode body = JSON.createObjectNode();
        body.put("error", text(status));
        body.put("code", status.getCode().value());
        body.put("message", text(status));
        body.putArray("details");
        return body.toString();
    }

    /// `code` is the field of 3.6, `grpc_code` and those of HTTP are those of older releases.
    public static String streamError(Status status) {
        ObjectNode error = JSON.createObjectNode();
        error.put("code", status.getCode().value());
        error.put("grpc_code", status.getCode().value());
        error.put("http_code", httpStatus(status).code());
        error.put("message", text(status));
        error.put("http_status", httpStatus(status).phrase());
        return JSON.createObjectNode().<ObjectNode>set("error", error).toString();
    }

    private static String text(Status status) {
        String description = status.getDescription();
        return description == null ? status.getCode().toString() : description;
    }

    public static HttpStatus httpStatus(Status status) {
        return switch (status.getCode()) {
            case OK -> new HttpStatus(200, "OK");
            case CANCELLED -> new HttpStatus(499, "Client Closed Request");
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE ->
                    new HttpStatus(400, "Bad Request");
            case DEADLINE_EXCEEDED -> new HttpStatus(504, "Gateway Timeout");
            case NOT_FOUND -> new HttpStatus(404, "Not Found");
            case ALREADY_EXISTS, ABORTED -> new HttpStatus(409, "Conflict");
            case PERMISSION_DENIED -> new HttpStatus(403, "Forbidden");
            case UNAUTHENTICATED -> new HttpStatus(401, "Unauthorized");
            case RESOURCE_EXHAUSTED -> new HttpStatus(429, "Too Many Requests");
            case UNIMPLEMENTED -> new HttpStatus(501, "Not Implemented");
            case UNAVAILABLE -> new HttpStatus(503, "Service Unavailable");
            case UNKNOWN, INTERNAL, DATA_LOSS -> new HttpStatus(500, "Internal Server Error");
        };
    }
}

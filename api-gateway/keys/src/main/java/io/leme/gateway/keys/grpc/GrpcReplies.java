package io.leme.gateway.keys.grpc;

import com.google.protobuf.MessageLite;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.GrpcProtocol;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.keys.space.CallSource;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The replies to gRPC calls. Failures have etcd's codes and texts, by which its clients decide
/// whether to log in again or to retry.
final class GrpcReplies {
    static final HttpField CONTENT_TYPE = new HttpField("content-type", GrpcProtocol.CONTENT_TYPE);
    private static final List<HttpField> OK = List.of(new HttpField(GrpcProtocol.STATUS, "0"));
    private static final List<HttpField> COMPLETE = List.of(CONTENT_TYPE, OK.getFirst());

    private GrpcReplies() {}

    static Reply.Full of(MessageLite response) {
        return new Reply.Full(Reply.OK, COMPLETE, GrpcFrames.framed(response));
    }

    /// @param failure a [StoreException] or an [ApiException]
    static Reply.Full failure(RuntimeException failure) {
        return failure(List.of(), etcd(failure));
    }

    static Reply stream(OpenCall call, CallSource.Writer responses) {
        return CallSource.stream(
                call,
                GrpcProtocol.CONTENT_TYPE,
                new CallSource.Writer() {
                    @Override
                    public void write(Reply.Sink sink) throws InterruptedException {
                        responses.write(sink);
                    }

                    @Override
                    public List<HttpField> end(
                            Optional<RuntimeException> failure, Reply.Sink sink) {
                        return failure.map(each -> trailers(call, each)).orElse(OK);
                    }
                });
    }

    /// How a stream ends after a [StoreException] or an [ApiException].
    static List<HttpField> trailers(OpenCall call, RuntimeException failure) {
        return trailers(resumable(etcd(failure), call.caller().exchange().request()));
    }

    /// Notes the status of a call that has failed, and returns the failure as the filters record
    /// it.
    static ApiException noted(Exchange exchange, StoreException failure) {
        trailers(resumable(shown(failure), exchange.request()))
                .forEach(field -> exchange.addResponseField(field.name(), field.value()));
        return KeyErrors.status(failure);
    }

    /// The reply of the filters as gRPC, whose HTTP status is always 200.
    static Reply converted(Reply reply, Request request) {
        if (!(reply instanceof Reply.Full full)) {
            return reply;
        }
        if (reply.code() == Reply.OK) {
            // The fields of the filters mean nothing to gRPC's clients, and cost both sides time.
            return new Reply.Full(Reply.OK, COMPLETE, full.body());
        }
        List<HttpField> fields =
                reply.fields().stream()
                        .filter(field -> !field.name().equals("content-type"))
                        .toList();
        if (fields.stream().anyMatch(GrpcProtocol::isTrailer)) {
            return new Reply.Full(Reply.OK, fields, new byte[0])
                    .with(CONTENT_TYPE.name(), CONTENT_TYPE.value());
        }
        Credentials credentials = request.credentials();
        if (reply.code() == StatusReason.UNAUTHORIZED.code()
                && credentials.bearerToken().isEmpty()
                && credentials.certificates().isEmpty()) {
            return failure(
                    fields,
                    KeyErrors.rejected(
                            ErrorCode.INVALID_ARGUMENT, "etcdserver: user name is empty"));
        }
        return failure(fields, resumable(etcd(reply.code(), message(full)), request));
    }

    /// Go's client gives a watch up unless its stream has ended as unavailable, and also after "no
    /// leader", which etcd says only to a client that has asked for that.
    private static StoreException resumable(StoreException failure, Request request) {
        if (!GrpcProtocol.isStreaming(request.path())) {
            return failure;
        }
        if (failure.is(ErrorReason.NO_LEADER) && !request.header("hasleader").equals("true")) {
            return KeyErrors.rejected(ErrorCode.UNAVAILABLE, "the store is not available");
        }
        return failure.is(ErrorReason.TOO_MANY_REQUESTS)
                ? KeyErrors.rejected(ErrorCode.UNAVAILABLE, "the gateway is busy")
                : failure;
    }

    private static Reply.Full failure(List<HttpField> fields, StoreException failure) {
        return new Reply.Full(
                Reply.OK,
                Stream.of(List.of(CONTENT_TYPE), fields, trailers(failure))
                        .flatMap(List::stream)
                        .toList(),
                new byte[0]);
    }

    /// @param failure a [StoreException] or an [ApiException]
    static StoreException etcd(RuntimeException failure) {
        return failure instanceof ApiException api
                ? etcd(api.status().code(), api.status().message())
                : shown((StoreException) failure);
    }

    /// The errors of this package are shown as they are.
    private static StoreException shown(StoreException failure) {
        return failure.text().startsWith("grpc: ") && failure.code() != ErrorCode.RESOURCE_EXHAUSTED
                ? failure
                : KeyErrors.shown(failure);
    }

    /// A denial of the roles has exactly etcd's text, which its clients compare.
    private static StoreException etcd(int httpCode, String message) {
        return switch (httpCode) {
            case 400 -> KeyErrors.rejected(ErrorCode.INVALID_ARGUMENT, message);
            case 401 -> KeyErrors.of(ErrorReason.INVALID_AUTH_TOKEN);
            case 403 ->
                    KeyErrors.rejected(
                            ErrorCode.PERMISSION_DENIED,
                            ErrorReason.PERMISSION_DENIED.text()
                                    + (message.contains("being terminated")
                                                    || message.endsWith("read-only")
                                            ? ": " + message
                                            : ""));
            case 404 -> KeyErrors.rejected(ErrorCode.FAILED_PRECONDITION, message);
            case 409 -> KeyErrors.rejected(ErrorCode.ABORTED, message);
            case 413 ->
                    message.contains("memory")
                            ? KeyErrors.tooMany("bytes: " + message)
                            : KeyErrors.oversizeMessage();
            case 429 -> KeyErrors.of(ErrorReason.TOO_MANY_REQUESTS);
            case 504 -> KeyErrors.of(ErrorReason.TIMED_OUT);
            default -> KeyErrors.rejected(ErrorCode.UNAVAILABLE, message);
        };
    }

    private static String message(Reply.Full reply) {
        try {
            return JsonText.parseAny(reply.body()).path("message").asText("");
        } catch (IOException notAStatus) {
            return "";
        }
    }

    /// gRPC numbers its codes in the order of [ErrorCode], from 1.
    @SuppressWarnings("EnumOrdinal")
    static List<HttpField> trailers(StoreException failure) {
        var text = new StringBuilder();
        for (byte each : failure.text().getBytes(StandardCharsets.UTF_8)) {
            text.append(
                    each >= ' ' && each <= '~' && each != '%'
                            ? String.valueOf((char) each)
                            : "%%%02X".formatted(each));
        }
        return List.of(
                new HttpField(GrpcProtocol.STATUS, Integer.toString(failure.code().ordinal() + 1)),
                new HttpField(GrpcProtocol.MESSAGE, text.toString()));
    }
}

package io.leme.store.rpc.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.leme.store.rpc.call.CallerCredentials;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/// The RPC that a request to the JSON gateway asks for, with the token of its client.
record GatewayCall<ReqT, RespT>(
        Channel channel, MethodDescriptor<ReqT, RespT> method, Optional<String> authorization) {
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

    /// Each stream writes its lines on a thread of its own. Otherwise they would delay the thread
    /// that delivers the messages, above all the one that serves all watchers.
    private static final CallOptions STREAM_OPTIONS =
            CallOptions.DEFAULT.withExecutor(Thread::startVirtualThread);

    boolean isUnary() {
        return method.getType() == MethodType.UNARY;
    }

    ClientCall<ReqT, RespT> newCall() {
        return channel.newCall(method, isUnary() ? CallOptions.DEFAULT : STREAM_OPTIONS);
    }

    Metadata metadata() {
        Metadata metadata = new Metadata();
        authorization.ifPresent(token -> metadata.put(CallerCredentials.AUTHORIZATION, token));
        return metadata;
    }

    /// Starts the call and cancels it without a request, so that it counts as a failed one.
    void abandon() {
        ClientCall<ReqT, RespT> call = newCall();
        call.start(new ClientCall.Listener<>() {}, metadata());
        call.cancel("the request is malformed", null);
    }

    /// Parses the requests in a body. An empty body is an empty request.
    ///
    /// @throws IOException when it has anything else, or too many
    List<ReqT> parse(ByteString body) throws IOException {
        if (!body.isValidUtf8()) {
            throw new IOException("invalid JSON: the body is not UTF-8");
        }
        List<ReqT> messages = new ArrayList<>();
        try (var texts = JSON.readerFor(JsonNode.class).<JsonNode>readValues(body.newInput())) {
            while (texts.hasNextValue()) {
                if (messages.size() == MAX_REQUESTS) {
                    throw new IOException("a body may have " + MAX_REQUESTS + " requests");
                }
                messages.add(message(texts.nextValue()));
            }
        } catch (JsonProcessingException malformed) {
            throw new IOException(describe(malformed), malformed);
        }
        if (messages.isEmpty()) {
            messages.add(message(JSON.createObjectNode()));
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
    private ReqT message(JsonNode json) throws IOException {
        if (!(method.getRequestMarshaller() instanceof PrototypeMarshaller<ReqT> marshaller)
                || !(marshaller.getMessagePrototype() instanceof Message prototype)) {
            throw new IllegalStateException("not a generated method: " + method);
        }
        return (ReqT) JsonMessageParser.parse(json, prototype);
    }

    /// Calls a unary method. Cancelling the future cancels the call.
    CompletableFuture<HttpReply> unary(ReqT message) {
        CompletableFuture<HttpReply> reply = new CompletableFuture<>();
        ClientCall<ReqT, RespT> call = newCall();
        call.start(new UnaryListener<>(reply), metadata());
        call.request(2);
        call.sendMessage(message);
        call.halfClose();
        var _ =
                reply.whenComplete((completed, failure) -> {
                    if (reply.isCancelled()) {
                        call.cancel("the client has disconnected", null);
                    }
                });
        return reply;
    }

    private static final class UnaryListener<RespT> extends ClientCall.Listener<RespT> {
        private final CompletableFuture<HttpReply> reply;
        private Optional<String> response = Optional.empty();

        UnaryListener(CompletableFuture<HttpReply> reply) {
            this.reply = reply;
        }

        @Override
        public void onMessage(RespT message) {
            response = Optional.of(JsonResponses.of(message));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            reply.complete(
                    response.filter(message -> status.isOk())
                            .<HttpReply>map(text -> TextReply.json(HttpResponseStatus.OK, text))
                            .orElseGet(() -> JsonResponses.error(status)));
        }
    }
}

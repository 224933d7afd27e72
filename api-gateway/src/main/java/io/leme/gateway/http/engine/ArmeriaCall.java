package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.memory.RequestPool;
import io.leme.gateway.memory.Reservation;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.AsciiString;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// A request that Armeria has received, with its memory and its future response.
record ArmeriaCall(
        ServiceRequestContext context,
        HttpRequest http,
        Reservation memory,
        RequestBodyReader body,
        CompletableFuture<HttpResponse> response) {
    private static final String BEARER = "bearer ";

    static ArmeriaCall of(ServiceRequestContext context, HttpRequest http, RequestPool pool) {
        Reservation memory = pool.open(() -> disconnect(context));
        return new ArmeriaCall(
                context,
                http,
                memory,
                new RequestBodyReader(http, memory),
                new CompletableFuture<>());
    }

    Request request() {
        String query = context.query();
        return new Request(
                http.method().name(),
                context.decodedPath(),
                query == null ? Query.EMPTY : Query.parse(query),
                http.headers()::getAll,
                () ->
                        http.headers().names().stream()
                                .map(AsciiString::toString)
                                .collect(Collectors.toUnmodifiableSet()),
                new Credentials(TlsTermination.clientCertificates(context), token()),
                context.remoteAddress().toString(),
                body);
    }

    /// Keeps so many bytes charged until the response has been written, or the client is gone.
    void awaitSent(long bytes) {
        memory.settle(bytes);
        memory.awaitClient();
        try {
            boolean _ = WriteBackpressure.await(context.log().whenComplete());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<String> token() {
        String header = http.headers().get(HttpHeaderNames.AUTHORIZATION, "");
        boolean isBearer = header.regionMatches(true, 0, BEARER, 0, BEARER.length());
        return isBearer ? Optional.of(header.substring(BEARER.length()).strip()) : Optional.empty();
    }

    /// Resets an HTTP/2 stream. Otherwise, and if the whole connection is stalled, closes the
    /// socket below TLS, because an orderly end would queue behind what the client does not read.
    private static void disconnect(ServiceRequestContext context) {
        Channel channel = context.log().partial().channel();
        ChannelHandlerContext socket = channel == null ? null : channel.pipeline().firstContext();
        if (socket == null) {
            return;
        }
        if (context.sessionProtocol().isMultiplex() && socket.channel().isWritable()) {
            context.cancel();
        } else {
            var _ = socket.close();
        }
    }
}

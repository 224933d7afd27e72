package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.GrpcProtocol;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.request.RequestPath;
import io.leme.machinery.memory.RequestPool;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.status.ApiErrors;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/// A request that Armeria has received, with its memory and its future response.
record ArmeriaCall(
        ServiceRequestContext context,
        HttpRequest http,
        Reservation memory,
        RequestBodyReader body,
        CompletableFuture<HttpResponse> response,
        LongSupplier ageNanos) {
    static ArmeriaCall of(
            ServiceRequestContext context,
            HttpRequest http,
            RequestPool pool,
            LongSupplier nanoTime) {
        long arrived = nanoTime.getAsLong();
        var response = new CompletableFuture<HttpResponse>();
        StreamControl.Handle stream = StreamControl.of(context);
        Reservation memory =
                pool.open(() -> {
                    if (response.isDone()) {
                        stream.cutOff();
                    } else {
                        http.abort(
                                ApiErrors.tooManyRequests(
                                        "the request's body arrives too slowly", 1));
                    }
                });
        return new ArmeriaCall(
                context,
                http,
                memory,
                new RequestBodyReader(http, memory, stream::widen),
                response,
                () -> nanoTime.getAsLong() - arrived);
    }

    Request request() {
        String target = KeyTargets.unwrapped(context.rawPath());
        String query = target.equals(context.rawPath()) ? context.query() : queryOf(target);
        return new Request(
                http.method().name(),
                target,
                // Armeria's own path has lost doubled slashes, and all after a `;` in a segment.
                RequestPath.decode(target),
                query == null ? Query.EMPTY : Query.parse(query),
                this::header,
                this::headerNames,
                new Credentials(TlsTermination.clientCertificates(context), token()),
                context.remoteAddress().toString(),
                body,
                check -> RevocationWatch.add(context, check),
                this::whenEnded);
    }

    /// Runs a task when the response has been sent or the client has left, and perhaps once more.
    /// Armeria ends a request of HTTP/1.1 only a second after its connection has closed.
    void whenEnded(Runnable task) {
        CompletableFuture<?> complete = context.log().whenComplete();
        var _ = complete.thenRun(task);
        Channel channel = context.log().partial().channel();
        if (channel != null && !context.sessionProtocol().isMultiplex()) {
            ChannelFutureListener closed = _ -> task.run();
            var _ = channel.closeFuture().addListener(closed);
            var _ = complete.thenRun(() -> channel.closeFuture().removeListener(closed));
        }
    }

    /// A deadline counts from the arrival, so its field has the time that is left.
    private List<String> header(String name) {
        List<String> values = http.headers().getAll(name);
        return name.equals(GrpcProtocol.TIMEOUT)
                ? values.stream()
                        .map(each -> GrpcProtocol.timeoutAfter(each, ageNanos.getAsLong()))
                        .toList()
                : values;
    }

    private static String queryOf(String target) {
        return target.indexOf('?') < 0 ? "" : target.substring(target.indexOf('?') + 1);
    }

    private Set<String> headerNames() {
        Set<String> names = new HashSet<>();
        http.headers().forEach((name, _) -> names.add(name.toString()));
        return names;
    }

    /// Keeps so many bytes charged for the rest of the response.
    ///
    /// @return completes when the response has been written, or the client is gone
    CompletableFuture<?> whenSent(long bytes) {
        memory.awaitReader(bytes);
        return context.log().whenComplete();
    }

    private Optional<String> token() {
        return Credentials.bearerTokenIn(http.headers().get(HttpHeaderNames.AUTHORIZATION, ""));
    }
}

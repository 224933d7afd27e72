package io.leme.bench.keys;

import io.leme.bench.keys.KeyClient.OpenWatch;
import io.leme.bench.keys.KeyClient.Tenant;
import io.leme.testbed.load.Target;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/// Sends requests to servers in turn. It uses HTTP/2, because with HTTP/1.1 the end of each watch
/// would cost the next request a handshake.
///
/// Thread-safe.
final class HttpServers implements AutoCloseable {
    private final HttpClient client;
    private final List<URI> urls;
    private final AtomicLong turn = new AtomicLong();

    HttpServers(Target target) throws IOException {
        var tls =
                SslContextBuilder.forClient()
                        .sslProvider(SslProvider.JDK)
                        .trustManager(target.tls().orElseThrow().trustedCa().toFile());
        this.client =
                HttpClient.newBuilder()
                        .sslContext(((JdkSslContext) tls.build()).context())
                        .executor(Runnable::run)
                        .build();
        this.urls = target.endpoints();
    }

    /// @return the body of a response with status 200
    String send(Tenant tenant, String method, String path, String body)
            throws IOException, InterruptedException {
        HttpResponse<String> response =
                client.send(
                        request(tenant, method, path, body), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException("%s %s: %s".formatted(method, path, response.body()));
        }
        return response.body();
    }

    /// Returns when the header of the response has arrived.
    ///
    /// @param marks a text of each expected line: those of the watch's creation, and last that of
    ///   an event
    OpenWatch watch(Tenant tenant, String method, String path, String body, List<String> marks)
            throws InterruptedException {
        var lines = new LinkedBlockingQueue<String>();
        HttpResponse.BodyHandler<Void> reader =
                head -> {
                    lines.add("status " + head.statusCode());
                    return HttpResponse.BodySubscribers.fromLineSubscriber(new LineReader(lines));
                };
        var response = client.sendAsync(request(tenant, method, path, body), reader);
        var _ = response.whenComplete((_, failure) -> lines.add("the end: " + failure));
        expectLine(lines, "status 200");
        for (String mark : marks.subList(0, marks.size() - 1)) {
            expectLine(lines, mark);
        }
        return new OpenWatch() {
            @Override
            public void awaitEvent() throws InterruptedException {
                expectLine(lines, marks.getLast());
            }

            @Override
            public void close() {
                response.cancel(true);
            }
        };
    }

    private static void expectLine(BlockingQueue<String> lines, String mark)
            throws InterruptedException {
        String line = KeyClient.next(lines);
        KeyClient.expect(line.contains(mark), line);
    }

    private record LineReader(Queue<String> lines) implements Flow.Subscriber<String> {
        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(String line) {
            lines.add(line);
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onComplete() {}
    }

    private HttpRequest request(Tenant tenant, String method, String path, String body) {
        URI url = urls.get((int) (turn.getAndIncrement() % urls.size()));
        var request = HttpRequest.newBuilder(URI.create(url + path)).timeout(KeyClient.TIMEOUT);
        if (!tenant.token().isEmpty()) {
            request.header("authorization", "Bearer " + tenant.token());
        }
        return request.method(
                        method,
                        body.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    /// The text of the first field with this name, without a JSON parser, whose time would count.
    static String field(String json, String name) {
        int from = json.indexOf('"' + name + "\":\"");
        KeyClient.expect(from >= 0, json);
        from += name.length() + 4;
        return json.substring(from, json.indexOf('"', from));
    }

    static void expectKeys(String json, int count) {
        KeyClient.expect(json.split("\"key\":", -1).length == count + 1, json);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}

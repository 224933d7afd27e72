package io.leme.launcher.cluster;

import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.engine.ArmeriaServer;
import io.leme.gateway.http.session.CommandStatus;
import io.leme.gateway.http.session.StreamOptions;
import io.leme.gateway.http.session.Subprotocols;
import io.leme.gateway.http.wire.HttpResponder;
import io.leme.gateway.http.wire.UpgradeRequest;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// A kubelet on loopback that notes its requests. Its only command copies its input to its output
/// and ends with the code 3, and its ports say their number.
final class KubeletMock implements AutoCloseable {
    final List<Request> requests = new CopyOnWriteArrayList<>();
    final AtomicInteger runningCommands = new AtomicInteger();
    private final ArmeriaServer server;

    KubeletMock(PkiDirectory keys) throws IOException {
        this.server = StreamingGateway.listen(keys, exchange -> answer(exchange.request()));
    }

    int port() {
        return server.address().getPort();
    }

    /// Method, path and query of the last request.
    String lastLine() {
        Request last = requests.getLast();
        String query = last.query().received();
        return last.method() + " " + last.path() + (query.isEmpty() ? "" : "?" + query);
    }

    private Reply answer(Request request) {
        requests.add(request);
        if (request.path().contains("/waiting")) {
            return Reply.text(400, "it is waiting to start");
        }
        return switch (request.path().split("/", -1)[1]) {
            case "exec" -> exec(request);
            case "portForward" -> portForward(request);
            case "page" ->
                    new Reply.Full(
                            200,
                            List.of(new HttpField("content-type", "text/html; charset=utf-8")),
                            "<a href=/a><a href=b><a href=//other/c>"
                                    .getBytes(StandardCharsets.UTF_8));
            case "moved" -> Reply.text(302, "").with("location", "/new");
            default ->
                    Reply.text(
                            200,
                            "from the kubelet"
                                    + new String(request.body().get(), StandardCharsets.UTF_8));
        };
    }

    private Reply exec(Request request) {
        var options =
                new StreamOptions(request.query().text("input").equals("1"), true, false, false);
        return Subprotocols.command(
                UpgradeRequest.of(request).orElseThrow(),
                options,
                streams -> {
                    runningCommands.incrementAndGet();
                    try {
                        streams.stdin().transferTo(streams.stdout());
                        return CommandStatus.of(3);
                    } finally {
                        runningCommands.decrementAndGet();
                    }
                });
    }

    private static Reply portForward(Request request) {
        return Subprotocols.portForward(
                UpgradeRequest.of(request).orElseThrow(),
                request.query().all("port").stream().map(Integer::valueOf).toList(),
                (port, connection) ->
                        new HttpResponder((_, _) -> Reply.text(200, "port " + port))
                                .serve(connection));
    }

    @Override
    public void close() {
        server.close();
    }
}

package io.leme.gateway.http.session;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.wire.BackgroundTask;
import io.leme.gateway.http.wire.SpdyConnection;
import io.leme.gateway.http.wire.SpdyStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// The server's side of the remote command protocol over SPDY.
record SpdyCommandSession(int version, StreamOptions options, RemoteProcess process)
        implements Reply.Session {
    /// How long kubelets wait for each stream of a client.
    private static final long STREAM_CREATION_SECONDS = 30;

    @Override
    public void run(DuplexStream client) throws IOException {
        Map<String, CompletableFuture<SpdyStream>> expected = new HashMap<>();
        options.streamTypes(version).forEach(type -> expected.put(type, new CompletableFuture<>()));
        try (var _ = BackgroundTask.start(() -> runProcess(client, expected))) {
            new SpdyConnection(client).receive(stream -> accept(stream, expected));
        }
    }

    private static void accept(
            SpdyStream stream, Map<String, CompletableFuture<SpdyStream>> expected) {
        CompletableFuture<SpdyStream> place = expected.get(stream.header("streamtype"));
        if (place == null || !place.complete(stream)) {
            stream.close();
        }
    }

    private void runProcess(
            DuplexStream client, Map<String, CompletableFuture<SpdyStream>> expected)
            throws IOException, InterruptedException {
        Map<String, SpdyStream> open = new HashMap<>();
        try {
            for (var each : expected.entrySet()) {
                open.put(
                        each.getKey(),
                        each.getValue().get(STREAM_CREATION_SECONDS, TimeUnit.SECONDS));
            }
            var streams =
                    new ProcessStreams(
                            in(open.get("stdin")),
                            out(open.get("stdout")),
                            out(open.get("stderr")),
                            in(open.get("resize")),
                            options.tty());
            CommandStatus.report(process, streams, out(open.get("error")), version);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the client did not open its streams", e);
        } finally {
            for (CompletableFuture<SpdyStream> each : expected.values()) {
                var _ = each.thenAccept(SpdyStream::close);
            }
            client.close();
        }
    }

    private static InputStream in(@Nullable SpdyStream stream) {
        return stream == null ? InputStream.nullInputStream() : stream.in();
    }

    private static OutputStream out(@Nullable SpdyStream stream) {
        return stream == null ? OutputStream.nullOutputStream() : stream.out();
    }

    @Override
    public void close() {
        process.close();
    }
}

package io.leme.gateway.http.session;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.wire.BackgroundTask;
import io.leme.gateway.http.wire.SpdyConnection;
import io.leme.gateway.http.wire.SpdyStream;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/// The server's side of port forwarding over SPDY. For each connection the client opens a stream
/// for errors and then one for data, both with the same `requestID`.
record SpdyPortSession(PortServer server) implements Reply.Session {
    /// The tasks of the connections need no interrupt: they end when their input does.
    @Override
    public void run(DuplexStream client) throws IOException {
        Map<String, SpdyStream> errorStreams = new HashMap<>();
        new SpdyConnection(client).receive(stream -> accept(stream, errorStreams));
    }

    private void accept(SpdyStream stream, Map<String, SpdyStream> errorStreams) {
        String request = stream.header("requestid");
        String type = stream.header("streamtype");
        if (type.equals("error")
                && errorStreams.size() < SpdyConnection.MAX_STREAMS
                && errorStreams.putIfAbsent(request, stream) == null) {
            stream.dropInput();
            return;
        }
        SpdyStream errors = type.equals("data") ? errorStreams.remove(request) : null;
        if (errors == null) {
            stream.close();
        } else {
            var _ = BackgroundTask.start(() -> forward(stream, errors));
        }
    }

    private void forward(SpdyStream data, SpdyStream errors) throws IOException {
        try (errors;
                data) {
            try {
                server.serve(PortServer.port(data.header("port")), data);
            } catch (IOException | ApiException e) {
                errors.out().write(String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}

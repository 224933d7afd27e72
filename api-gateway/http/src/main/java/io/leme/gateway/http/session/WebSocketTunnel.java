package io.leme.gateway.http.session;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.wire.WebSocketConnection;
import java.io.IOException;

/// Runs a session on the bytes of a WebSocket's messages.
public record WebSocketTunnel(Reply.Session inner) implements Reply.Session {
    @Override
    public void run(DuplexStream client) throws IOException, InterruptedException {
        try (var socket = new WebSocketConnection(client)) {
            inner.run(socket);
        }
    }

    @Override
    public void close() {
        inner.close();
    }
}

package io.leme.gateway.http.session;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.wire.BackgroundTask;
import io.leme.gateway.http.wire.WebSocketConnection;
import io.leme.machinery.stream.ChunkOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Base64;

/// Sends a log in WebSocket messages, the first of which is empty, as kube-apiserver does.
record WebSocketLogSession(boolean base64, InputStream log) implements Reply.Session {
    @Override
    public void run(DuplexStream client) throws IOException {
        try (var socket = new WebSocketConnection(client);
                var _ = BackgroundTask.start(() -> send(socket))) {
            socket.in().transferTo(OutputStream.nullOutputStream());
        }
    }

    private void send(WebSocketConnection socket) throws IOException {
        try (socket) {
            send(socket, new byte[0]);
            log.transferTo(new ChunkOutputStream(chunk -> send(socket, chunk)));
        }
    }

    private void send(WebSocketConnection socket, byte[] chunk) throws IOException {
        if (base64) {
            socket.sendText(Base64.getEncoder().encodeToString(chunk));
        } else {
            socket.send(chunk);
        }
    }

    @Override
    public void close() {
        try {
            log.close();
        } catch (IOException _) {
            // The connection to the kubelet was lost, so there is nothing to close.
        }
    }
}

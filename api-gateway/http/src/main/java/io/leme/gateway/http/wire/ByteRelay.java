package io.leme.gateway.http.wire;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.Reply;
import java.io.IOException;

/// A session that copies bytes between its client and a backend, until either of them ends.
///
/// @param backend closed with the session
public record ByteRelay(DuplexStream backend) implements Reply.Session {
    @Override
    public void run(DuplexStream client) throws IOException {
        try (var _ = BackgroundTask.start(() -> sendRequests(client))) {
            backend.in().transferTo(client.out());
        }
    }

    /// Closes the backend only when the client has ended. After a failed write it stays open,
    /// because its last output is still to be read.
    private void sendRequests(DuplexStream client) throws IOException {
        client.in().transferTo(backend.out());
        backend.close();
    }

    @Override
    public void close() {
        backend.close();
    }
}

package io.leme.gateway.http.session;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.wire.BackgroundTask;
import io.leme.gateway.http.wire.BytePipe;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// The server's side of port forwarding over WebSocket. Each port has one connection, with a
/// channel for data and one for errors; both begin with the port's number.
record ChannelPortSession(boolean base64, List<Integer> ports, PortServer server)
        implements Reply.Session {
    /// The number of a channel is one byte, and in base64 one ASCII character.
    private static final int MAX_PORTS = 32;

    ChannelPortSession {
        if (ports.isEmpty()) {
            throw ApiErrors.badRequest("query parameter \"ports\" is required");
        }
        if (ports.size() > MAX_PORTS) {
            throw ApiErrors.badRequest("a WebSocket forwards at most " + MAX_PORTS + " ports");
        }
    }

    private record Channel(BytePipe in, OutputStream out) implements DuplexStream {
        @Override
        public void close() {
            in.close();
        }
    }

    /// The tasks of the ports need no interrupt: they end when their input does.
    @Override
    public void run(DuplexStream client) throws IOException {
        try (var socket = new ChannelSocket(client, base64)) {
            var running = new AtomicInteger(ports.size());
            for (int i = 0; i < ports.size(); i++) {
                int port = ports.get(i);
                var data = new Channel(socket.in(2 * i), socket.out(2 * i));
                OutputStream errors = socket.out(2 * i + 1);
                byte[] littleEndian = {(byte) port, (byte) (port >> Byte.SIZE)};
                data.out().write(littleEndian);
                errors.write(littleEndian);
                var _ =
                        BackgroundTask.start(() -> {
                            try {
                                forward(port, data, errors);
                            } finally {
                                if (running.decrementAndGet() == 0) {
                                    socket.close();
                                }
                            }
                        });
            }
            socket.receive();
        }
    }

    private void forward(int port, Channel data, OutputStream errors) throws IOException {
        try (data) {
            server.serve(port, data);
        } catch (IOException | ApiException e) {
            errors.write(String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8));
        }
    }
}

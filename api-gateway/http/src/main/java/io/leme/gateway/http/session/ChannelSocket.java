package io.leme.gateway.http.session;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.wire.BytePipe;
import io.leme.gateway.http.wire.WebSocketConnection;
import io.leme.machinery.stream.ChunkOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A WebSocket whose messages begin with the number of a channel: as a byte, or as a digit before
/// base64.
///
/// Threads: one runs [#receive]; any may write and close.
final class ChannelSocket implements AutoCloseable {
    private static final int BUFFER_BYTES = 32 * 1024;

    /// A message on this channel holds the number of a channel that the client has closed.
    private static final int CLOSE = 255;

    private final WebSocketConnection socket;
    private final boolean base64;
    private final Map<Integer, BytePipe> inputs = new ConcurrentHashMap<>();

    ChannelSocket(DuplexStream client, boolean base64) {
        this.socket = new WebSocketConnection(client);
        this.base64 = base64;
    }

    /// The bytes that the client sends on a channel. Messages of channels without an input are
    /// dropped.
    BytePipe in(int channel) {
        return inputs.computeIfAbsent(channel, _ -> new BytePipe(BUFFER_BYTES));
    }

    OutputStream out(int channel) {
        return new ChunkOutputStream(chunk -> send(channel, chunk));
    }

    void send(int channel, byte[] data) throws IOException {
        if (base64) {
            socket.sendText((char) ('0' + channel) + Base64.getEncoder().encodeToString(data));
            return;
        }
        byte[] message = new byte[data.length + 1];
        message[0] = (byte) channel;
        System.arraycopy(data, 0, message, 1, data.length);
        socket.send(message);
    }

    /// Reads messages until the client closes, which ends all inputs.
    void receive() throws IOException {
        try {
            for (var message = socket.receive(); message != null; message = socket.receive()) {
                deliver(message);
            }
        } finally {
            inputs.values().forEach(BytePipe::finish);
        }
    }

    private void deliver(InputStream message) throws IOException {
        int channel = message.read() - (base64 ? '0' : 0);
        BytePipe input = inputs.get(channel == CLOSE ? message.read() : channel);
        if (input == null) {
            return;
        }
        if (channel == CLOSE) {
            input.finish();
            return;
        }
        InputStream data = base64 ? Base64.getDecoder().wrap(message) : message;
        data.transferTo(new ChunkOutputStream(input::put));
    }

    @Override
    public void close() {
        inputs.values().forEach(BytePipe::finish);
        socket.close();
    }
}

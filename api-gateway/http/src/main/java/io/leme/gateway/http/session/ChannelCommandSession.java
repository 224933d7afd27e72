package io.leme.gateway.http.session;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.wire.BackgroundTask;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;

/// The server's side of the remote command protocol over WebSocket.
record ChannelCommandSession(
        int version, boolean base64, StreamOptions options, RemoteProcess process)
        implements Reply.Session {
    private static final int STDIN = 0;
    private static final int STDOUT = 1;
    private static final int STDERR = 2;
    private static final int ERROR = 3;
    private static final int RESIZE = 4;

    /// Before version 5, a client can end the input only by closing the connection. The process
    /// gets this time to read what is left.
    private static final Duration LAST_INPUT_TIME = Duration.ofSeconds(1);

    @Override
    public void run(DuplexStream client) throws IOException, InterruptedException {
        try (var socket = new ChannelSocket(client, base64)) {
            var streams =
                    new ProcessStreams(
                            options.stdin() ? socket.in(STDIN) : InputStream.nullInputStream(),
                            options.stdout() ? socket.out(STDOUT) : OutputStream.nullOutputStream(),
                            options.stderr() ? socket.out(STDERR) : OutputStream.nullOutputStream(),
                            options.tty() ? socket.in(RESIZE) : InputStream.nullInputStream(),
                            options.tty());
            try (var task = BackgroundTask.start(() -> runProcess(socket, streams))) {
                socket.receive();
                task.await(LAST_INPUT_TIME);
            }
        }
    }

    /// Clients take an empty message on the first output as the sign that the process has started.
    private void runProcess(ChannelSocket socket, ProcessStreams streams)
            throws IOException, InterruptedException {
        try (socket) {
            socket.send(options.stdout() ? STDOUT : options.stderr() ? STDERR : ERROR, new byte[0]);
            CommandStatus.report(process, streams, socket.out(ERROR), version);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}

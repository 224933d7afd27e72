package io.leme.gateway.http.forward;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;

/// A TLS server on the loopback address that answers one request with given bytes, and then keeps
/// the connection until its client closes it.
final class OneResponseServer implements AutoCloseable {
    private final ServerSocket port;
    private final CompletableFuture<String> header = new CompletableFuture<>();
    private final Thread thread;

    /// @param response all that follows `HTTP/1.1`
    OneResponseServer(SSLContext tls, String response) throws IOException {
        port =
                tls.getServerSocketFactory()
                        .createServerSocket(0, 1, InetAddress.getLoopbackAddress());
        thread = Thread.ofVirtual().start(() -> serve(response));
    }

    private void serve(String response) {
        try (Socket socket = port.accept()) {
            var read = new ByteArrayOutputStream();
            while (!read.toString(StandardCharsets.UTF_8).endsWith("\r\n\r\n")) {
                read.write(new DataInputStream(socket.getInputStream()).readByte());
            }
            header.complete(read.toString(StandardCharsets.UTF_8));
            socket.getOutputStream()
                    .write(("HTTP/1.1 " + response).getBytes(StandardCharsets.UTF_8));
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException ended) {
            header.completeExceptionally(ended);
        }
    }

    InetSocketAddress address() {
        return (InetSocketAddress) port.getLocalSocketAddress();
    }

    /// The request line and the header fields.
    String header() {
        return header.join();
    }

    void awaitClosed() throws InterruptedException {
        thread.join();
    }

    @Override
    public void close() throws IOException {
        thread.interrupt();
        port.close();
    }
}

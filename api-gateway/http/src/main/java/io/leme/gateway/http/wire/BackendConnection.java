package io.leme.gateway.http.wire;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.outbound.EgressProxy;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A connection to a kubelet or a pod, for one request. The JDK's HTTP client can't hand a
/// connection over after an upgrade.
public final class BackendConnection implements DuplexStream {
    private static final Logger LOG = LoggerFactory.getLogger(BackendConnection.class);

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;

    private BackendConnection(Socket socket, Socket top) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(top.getInputStream());
        this.out = top.getOutputStream();
    }

    /// @param address if it is unresolved, the egress proxy looks it up, or else this machine
    /// @param serverName that the server has to prove
    /// @param tls empty for plain HTTP
    /// @param timeout for the connection, and for each step of the TLS handshake; zero for none
    public static BackendConnection open(
            InetSocketAddress address,
            String serverName,
            Optional<SSLContext> tls,
            Duration timeout,
            Optional<EgressProxy> egress)
            throws IOException {
        if (egress.isPresent()) {
            Socket tunnel = egress.get().socket(address, serverName, tls, timeout);
            return new BackendConnection(tunnel, tunnel);
        }
        var socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            socket.setSoTimeout(millis(timeout));
            socket.connect(
                    address.isUnresolved()
                            ? new InetSocketAddress(address.getHostString(), address.getPort())
                            : address,
                    millis(timeout));
            return new BackendConnection(
                    socket, tls.isPresent() ? secure(socket, serverName, tls.get()) : socket);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private static Socket secure(Socket socket, String serverName, SSLContext tls)
            throws IOException {
        var secure =
                (SSLSocket)
                        tls.getSocketFactory()
                                .createSocket(socket, serverName, socket.getPort(), true);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
        secure.startHandshake();
        return secure;
    }

    private static int millis(Duration timeout) {
        return Math.clamp(timeout.toMillis(), 0, Integer.MAX_VALUE);
    }

    /// Sends a request, and waits for the header of its response. A failure closes the connection.
    ///
    /// @param timeout for the header of the response; zero for none
    public BackendResponse send(BackendRequest request, Duration timeout) throws IOException {
        try {
            socket.setSoTimeout(millis(timeout));
            out.write(request.header());
            out.write(request.body());
            BackendResponse response = BackendResponse.read(this);
            socket.setSoTimeout(0);
            return response;
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public InputStream in() {
        return in;
    }

    @Override
    public OutputStream out() {
        return out;
    }

    /// Tells the peer of a direct connection without TLS that nothing more is sent.
    public void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    /// Closes the socket below TLS, which never blocks.
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("The connection to {} was lost", socket.getRemoteSocketAddress(), e);
        }
    }
}

package io.leme.gateway.http.engine;

import io.leme.common.tls.Identity;
import io.leme.gateway.config.BrowserSettings;
import io.leme.gateway.config.ConnectionSettings;
import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.ShutdownSettings;
import io.leme.gateway.http.Handler;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.PkiDirectory;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/// A server on the loopback, and clients that trust it.
record TestPort(ArmeriaServer server) implements AutoCloseable {
    static TestPort open(
            TlsSettings tls,
            ConnectionSettings connections,
            ShutdownSettings shutdown,
            Handler handler)
            throws IOException {
        return open(0, tls, connections, shutdown, handler);
    }

    static TestPort open(
            int port,
            TlsSettings tls,
            ConnectionSettings connections,
            ShutdownSettings shutdown,
            Handler handler)
            throws IOException {
        return open(port, tls, connections, shutdown, handler, KeyServing.NONE);
    }

    static TestPort open(
            int port,
            TlsSettings tls,
            ConnectionSettings connections,
            ShutdownSettings shutdown,
            Handler handler,
            KeyServing keys)
            throws IOException {
        return open(
                port,
                tls,
                serving(connections, shutdown),
                handler,
                MemoryBudget.ofHeap(System::nanoTime),
                keys);
    }

    /// A port with standard settings and its own certificate.
    static TestPort open(
            Path folder,
            ShutdownSettings shutdown,
            Handler handler,
            MemoryBudget budget,
            KeyServing keys)
            throws IOException {
        return open(
                0,
                tls(folder, Map.of()),
                serving(ConnectionSettings.STANDARD, shutdown),
                handler,
                budget,
                keys);
    }

    private static TestPort open(
            int port,
            TlsSettings tls,
            ServingSettings serving,
            Handler handler,
            MemoryBudget budget,
            KeyServing keys)
            throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        return new TestPort(ArmeriaServer.start(address, tls, serving, handler, budget, keys));
    }

    private static ServingSettings serving(
            ConnectionSettings connections, ShutdownSettings shutdown) {
        return new ServingSettings(
                connections,
                RequestLimits.STANDARD,
                shutdown,
                BrowserSettings.NONE,
                Optional.empty(),
                OptionalInt.empty(),
                Duration.ZERO,
                false);
    }

    static Identity identity(Path folder, String name) {
        return PkiDirectory.open(folder, Clock.systemUTC(), new SecureRandom())
                .identity(name, CertificateProfile.server(name, List.of("127.0.0.1")))
                .read();
    }

    static TlsSettings tls(Path folder, Map<String, Identity> byName) {
        Identity own = identity(folder, "standard");
        return new TlsSettings(own.chain(), own.key(), List.of(), byName);
    }

    /// The result of a handshake.
    record Agreed(String version, String suite, String protocol, String subject) {}

    Agreed handshake(Consumer<SSLParameters> offer) throws IOException, GeneralSecurityException {
        try (var socket =
                (SSLSocket)
                        context()
                                .getSocketFactory()
                                .createSocket("127.0.0.1", server.address().getPort())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
            offer.accept(parameters);
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            var session = socket.getSession();
            return new Agreed(
                    session.getProtocol(),
                    session.getCipherSuite(),
                    socket.getApplicationProtocol(),
                    session.getPeerPrincipal().getName());
        }
    }

    /// The limit of concurrent streams in the first frame of HTTP/2 that the server sends.
    int maxStreams() throws IOException, GeneralSecurityException {
        try (var socket =
                context()
                        .getSocketFactory()
                        .createSocket("127.0.0.1", server.address().getPort())) {
            socket.getOutputStream()
                    .write(ByteBufUtil.getBytes(Http2CodecUtil.connectionPrefaceBuf()));
            var in = new DataInputStream(socket.getInputStream());
            int length = in.readInt() >>> Byte.SIZE;
            in.skipNBytes(Http2CodecUtil.FRAME_HEADER_LENGTH - Integer.BYTES);
            Map<Character, Integer> settings = new HashMap<>();
            for (int read = 0; read < length; read += Http2CodecUtil.SETTING_ENTRY_LENGTH) {
                settings.put(in.readChar(), in.readInt());
            }
            return settings.getOrDefault(Http2CodecUtil.SETTINGS_MAX_CONCURRENT_STREAMS, -1);
        }
    }

    static HttpClient client() throws GeneralSecurityException {
        return HttpClient.newBuilder().sslContext(context()).build();
    }

    HttpRequest get(String path) {
        return HttpRequest.newBuilder(
                        URI.create("https://127.0.0.1:" + server.address().getPort() + path))
                .build();
    }

    static SSLContext context() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        return context;
    }

    @Override
    public void close() {
        server.close();
    }
}

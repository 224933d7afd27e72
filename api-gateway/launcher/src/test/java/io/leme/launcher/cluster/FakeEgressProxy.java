package io.leme.launcher.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.leme.common.lifecycle.Closer;
import io.leme.common.protobuf.RawProtobuf;
import io.leme.gateway.outbound.DialObserver;
import io.leme.gateway.outbound.EgressProxy;
import io.leme.gateway.outbound.EgressSelectorFile;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.cluster.ServerPorts;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLServerSocket;

/// An egress proxy that notes its targets, and connects to their ports on loopback whatever their
/// hosts are. It is named by the file [#config].
final class FakeEgressProxy implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    enum Kind {
        TCP,
        TLS,
        UNIX,
        GRPC
    }

    enum Behavior {
        WORKING,
        REFUSING,
        SILENT
    }

    final List<String> targets = new CopyOnWriteArrayList<>();
    final AtomicInteger tunnels = new AtomicInteger();
    volatile Behavior behavior = Behavior.WORKING;

    private final Kind kind;
    private final PkiDirectory keys;
    private final Path socket;
    private final int port = ServerPorts.next();
    private volatile Closer closer = new Closer();

    FakeEgressProxy(Kind kind, Path folder, PkiDirectory keys) throws Exception {
        this.kind = kind;
        this.keys = keys;
        this.socket = folder.resolve("s" + port);
        start();
    }

    /// @param more further selections
    Path config(String more) throws IOException {
        return Files.writeString(
                Path.of(socket + ".yaml"),
                """
                apiVersion: apiserver.k8s.io/v1beta1
                kind: EgressSelectorConfiguration
                egressSelections:
                """
                        + selection("cluster")
                        + more);
    }

    Optional<EgressProxy> client() throws IOException {
        return EgressSelectorFile.read(config(""), DialObserver.NONE).cluster();
    }

    String selection(String name) {
        IdentityFiles own = keys.identity("egress", CertificateProfile.client("egress"));
        String transport =
                switch (kind) {
                    case TCP -> "tcp: {url: 'http://127.0.0.1:" + port + "'}";
                    case TLS ->
                            """
                            tcp: {url: 'https://127.0.0.1:%d', tlsConfig: {caBundle: %s, \
                            clientCert: %s, clientKey: %s, tlsServerName: proxy.localhost}}\
                            """
                                    .formatted(
                                            port,
                                            keys.authorityCertificate(),
                                            own.certificate(),
                                            own.key());
                    case UNIX, GRPC -> "uds: {udsName: " + socket + "}";
                };
        return "- {name: %s, connection: {proxyProtocol: %s, transport: {%s}}}\n"
                .formatted(name, kind == Kind.GRPC ? "GRPC" : "HTTPConnect", transport);
    }

    void start() throws Exception {
        closer = new Closer();
        Files.deleteIfExists(socket);
        switch (kind) {
            case GRPC -> serveGrpc();
            case UNIX -> {
                var listener =
                        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                                .bind(UnixDomainSocketAddress.of(socket));
                accept(
                        listener,
                        () -> {
                            SocketChannel client = closer.add(listener.accept());
                            background(() ->
                                    connect(
                                            Channels.newInputStream(client),
                                            Channels.newOutputStream(client)));
                        });
            }
            case TCP, TLS -> {
                ServerSocket listener =
                        kind == Kind.TCP ? new ServerSocket(port, 0, LOOPBACK) : secureListener();
                accept(
                        listener,
                        () -> {
                            Socket client = closer.add(listener.accept());
                            background(() ->
                                    connect(client.getInputStream(), client.getOutputStream()));
                        });
            }
        }
    }

    private ServerSocket secureListener() throws Exception {
        var own =
                keys.identity(
                        "proxy", CertificateProfile.server("proxy", List.of("proxy.localhost")));
        var listener =
                (SSLServerSocket)
                        ClientTls.trustingAll(Optional.of(own.read()))
                                .getServerSocketFactory()
                                .createServerSocket(port, 0, LOOPBACK);
        listener.setNeedClientAuth(true);
        return listener;
    }

    private void accept(AutoCloseable listener, Work one) {
        Thread thread =
                background(() -> {
                    while (true) {
                        one.run();
                    }
                });
        AutoCloseable stop =
                () -> {
                    listener.close();
                    thread.join();
                };
        closer.add(stop);
    }

    private void connect(InputStream in, OutputStream out) throws IOException {
        tunnels.incrementAndGet();
        try (out) {
            var header = new StringBuilder();
            while (header.indexOf("\r\n\r\n") < 0) {
                header.append((char) new DataInputStream(in).readUnsignedByte());
            }
            String target = header.toString().split(" ", -1)[1];
            targets.add(target);
            switch (behavior) {
                case SILENT -> in.transferTo(OutputStream.nullOutputStream());
                case REFUSING ->
                        out.write("HTTP/1.1 503 No agent available\r\n\r\n".getBytes(UTF_8));
                case WORKING -> {
                    try (var server = new Socket()) {
                        server.connect(onLoopback(target));
                        out.write(
                                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
                                        .getBytes(UTF_8));
                        background(() -> {
                            try (out) {
                                server.getInputStream().transferTo(out);
                            }
                        });
                        in.transferTo(server.getOutputStream());
                    }
                }
            }
        } finally {
            tunnels.decrementAndGet();
        }
    }

    private static InetSocketAddress onLoopback(String target) {
        return new InetSocketAddress(LOOPBACK, Integer.parseInt(target.replaceFirst(".*:", "")));
    }

    private void serveGrpc() throws IOException {
        var raw =
                new MethodDescriptor.Marshaller<RawProtobuf>() {
                    @Override
                    public InputStream stream(RawProtobuf packet) {
                        return new ByteArrayInputStream(packet.toByteArray());
                    }

                    @Override
                    public RawProtobuf parse(InputStream bytes) {
                        try {
                            return RawProtobuf.parse(bytes.readAllBytes());
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    }
                };
        var method =
                MethodDescriptor.newBuilder(raw, raw)
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .setFullMethodName("ProxyService/Proxy")
                        .build();
        var loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        Server server =
                NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                        .channelType(NioServerDomainSocketChannel.class)
                        .bossEventLoopGroup(loop)
                        .workerEventLoopGroup(loop)
                        .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                        .flowControlWindow(64 << 10)
                        .addService(
                                ServerServiceDefinition.builder("ProxyService")
                                        .addMethod(method, (call, _) -> new Call(call))
                                        .build())
                        .build()
                        .start();
        AutoCloseable stop =
                () -> {
                    server.shutdownNow().awaitTermination();
                    var _ = loop.shutdownGracefully();
                };
        closer.add(stop);
    }

    private final class Call extends ServerCall.Listener<RawProtobuf> {
        private static final long ID = 1L << 40;

        private final ServerCall<RawProtobuf, RawProtobuf> call;
        private final Socket server = closer.add(new Socket());
        private final Semaphore ready = new Semaphore(0);

        Call(ServerCall<RawProtobuf, RawProtobuf> call) {
            this.call = call;
            tunnels.incrementAndGet();
            call.sendHeaders(new Metadata());
            call.request(1);
        }

        @Override
        public void onMessage(RawProtobuf packet) {
            background(() -> {
                RawProtobuf data = RawProtobuf.parse(packet.bytes(4).toByteArray());
                if (packet.integer(1) == 0) {
                    dial(RawProtobuf.parse(packet.bytes(2).toByteArray()));
                } else if (packet.integer(1) == 4 && data.integer(1) == ID) {
                    data.bytes(3).writeTo(server.getOutputStream());
                } else {
                    server.close();
                }
                call.request(1);
            });
        }

        private void dial(RawProtobuf request) throws IOException {
            targets.add(request.text(2));
            RawProtobuf response = RawProtobuf.EMPTY.with(3, request.integer(3));
            if (behavior == Behavior.REFUSING) {
                send(1, 3, response.with(1, "No agent available"));
            } else if (behavior == Behavior.WORKING) {
                server.connect(onLoopback(request.text(2)));
                send(1, 3, response.with(2, ID));
                background(this::relay);
            }
        }

        private void relay() throws IOException {
            try {
                byte[] buffer = new byte[50_000];
                InputStream in = server.getInputStream();
                for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                    while (!call.isReady() && !call.isCancelled()) {
                        ready.acquireUninterruptibly();
                    }
                    send(
                            4,
                            4,
                            RawProtobuf.EMPTY
                                    .with(1, ID)
                                    .with(3, ByteString.copyFrom(buffer, 0, count)));
                }
            } finally {
                send(3, 6, RawProtobuf.EMPTY.with(2, ID));
            }
        }

        private void send(int type, int field, RawProtobuf payload) {
            call.sendMessage(
                    RawProtobuf.EMPTY.with(1, type).with(field, payload.fields().toByteString()));
        }

        @Override
        public void onReady() {
            ready.release();
        }

        @Override
        public void onCancel() {
            ready.release();
            tunnels.decrementAndGet();
        }
    }

    interface Work {
        void run() throws IOException;
    }

    static Thread background(Work work) {
        return Thread.ofVirtual()
                .start(() -> {
                    try {
                        work.run();
                    } catch (IOException _) {
                        // One side has closed its connection, which the test sees at the other.
                    }
                });
    }

    @Override
    public void close() {
        closer.close();
    }
}

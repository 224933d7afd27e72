package io.leme.store;

import static io.leme.store.rpc.RawConnection.post;
import static io.leme.store.rpc.RawConnection.upgrade;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.leme.store.config.StoreSettings;
import io.leme.store.config.StoreSettings.Request;
import io.leme.store.rpc.RawConnection;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.testbed.cluster.TestCertificates.Identity;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MemberListRequest;
import io.leme.wire.rpc.PutRequest;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One member with every kind of listener, and others for what needs other flags.
@Tag("server")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ListenersTest {
    private static final String ANY = "://127.0.0.1:0";
    private static final String OWN_HOST = "Host: store.example:1\r\n";

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final int sharedPort = ServerPorts.next();
    private Path directory;
    private TestCertificates certificates;
    private Identity identity;
    private StoreServer server;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        certificates = new TestCertificates(directory);
        identity = certificates.issue("server");
        server =
                start(
                        directory.resolve("member"),
                        "--listen-client-urls=unix://%s/plain,unixs://%1$s/tls,http%s,https%2$s"
                                .formatted(directory, ANY),
                        "--advertise-client-urls=https" + ANY,
                        "--listen-client-http-urls=http://127.0.0.1:%d,https://127.0.0.1:%1$d,unix://%s/web"
                                .formatted(sharedPort, directory),
                        "--listen-metrics-urls=http%s,https%1$s".formatted(ANY),
                        "--listen-peer-urls=http://127.0.0.1:%d,http%s,http://localhost:0"
                                .formatted(ServerPorts.next(), ANY),
                        "--cert-file=" + identity.certificate(),
                        "--key-file=" + identity.key(),
                        "--trusted-ca-file=" + certificates.authority(),
                        "--socket-reuse-port",
                        "--cors=https://ui.example",
                        "--host-whitelist=store.example,::1");
    }

    @AfterAll
    void theFilesGoWithTheMember() {
        server.close();
        var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);

        assertThat(List.of("member/listeners", "plain", "tls", "web"))
                .noneMatch(name -> Files.exists(directory.resolve(name)));
    }

    @Test
    void everyClientUrlServesGrpcAndTheAdvertisedOneHasItsPort() throws IOException {
        List<URI> urls = listed("client");

        assertThat(urls).map(URI::getScheme).containsExactly("unix", "unixs", "http", "https");
        for (URI url : urls) {
            assertThat(advertisedBy(url)).containsExactly(urls.getLast().toString());
        }
    }

    @Test
    void httpUrlsTakeHttpAwayFromClientUrls() throws IOException {
        URI web = listed("client-http").getLast();

        assertThat(head(web, post("/v3/kv/range", OWN_HOST, "{\"key\":\"YQ==\"}")))
                .startsWith("HTTP/1.1 200");
        assertThat(head(listed("client").getFirst(), get(OWN_HOST))).startsWith("HTTP/1.1 404");
        assertThatThrownBy(() -> advertisedBy(web)).hasMessageStartingWith("UNIMPLEMENTED");
    }

    @Test
    void oneSocketTakesBothSchemesAndTlsNeedsNoListedHost() throws Exception {
        assertThat(listed("client-http").subList(0, 2)).map(URI::getPort).containsOnly(sharedPort);

        assertThat(head(web(), get(OWN_HOST))).startsWith("HTTP/1.1 200");
        assertThat(overTls(listed("client-http").get(1), "/version").statusCode()).isEqualTo(200);
    }

    @Test
    void metricsUrlsHaveProbesForEveryAddressAndNoGateway() throws Exception {
        List<URI> urls = listed("metrics");

        assertThat(head(urls.getFirst(), get("Host: 10.0.0.1\r\n"))).startsWith("HTTP/1.1 200");
        assertThat(head(urls.getFirst(), get(OWN_HOST))).startsWith("HTTP/1.1 200");
        assertThat(head(urls.getFirst(), get("Host: localhost.other.example\r\n")))
                .startsWith("HTTP/1.1 421");
        assertThat(head(urls.getFirst(), post("/v3/kv/put", "", "{}"))).startsWith("HTTP/1.1 405");
        assertThat(overTls(urls.getLast(), "/metrics").body()).contains("etcd_server_has_leader");
    }

    @Test
    void otherHostsAreRefused() throws IOException {
        assertThat(head(web(), get("Host: [::1]:1\r\n"))).startsWith("HTTP/1.1 200");
        assertThat(head(web(), get("Host: store.example\r\n"))).startsWith("HTTP/1.1 200");
        for (String host :
                List.of("", "Host: other.example\r\n", "Host: store.example.org:1\r\n")) {
            assertThat(head(web(), get(host))).startsWith("HTTP/1.1 421");
            assertThat(head(web(), upgrade("/v3/watch", host))).startsWith("HTTP/1.1 421");
        }
    }

    @Test
    void onlyListedOriginsReadAnswers() throws IOException {
        String listed = OWN_HOST + "Origin: https://ui.example\r\n";
        String other = OWN_HOST + "Origin: https://other.example\r\n";
        String own = OWN_HOST + "Origin: http://store.example:1\r\n";

        assertThat(head(web(), get(listed))).contains("allow-origin: https://ui.example\r\n");
        assertThat(head(web(), get(other))).startsWith("HTTP/1.1 403").doesNotContain("allow-");
        assertThat(head(web(), upgrade("/v3/watch", other))).startsWith("HTTP/1.1 403");
        for (String headers : List.of(listed, own, OWN_HOST)) {
            assertThat(head(web(), upgrade("/v3/watch", headers))).startsWith("HTTP/1.1 101");
        }
    }

    @Test
    void everyPeerUrlHasAPortOfItsOwn() throws IOException {
        List<URI> urls = listed("peer");

        assertThat(urls).map(URI::getPort).hasSize(3).doesNotHaveDuplicates().doesNotContain(0);
        for (URI url : urls) {
            assertThatThrownBy(() -> advertisedBy(url)).hasMessageStartingWith("UNIMPLEMENTED");
        }
    }

    @Test
    void othersMayBindTheSamePorts() throws IOException {
        for (URI url : List.of(web(), listed("peer").getFirst(), listed("peer").get(1))) {
            try (ServerSocketChannel other = ServerSocketChannel.open()) {
                other.setOption(StandardSocketOptions.SO_REUSEPORT, true);
                other.bind(new InetSocketAddress(url.getHost(), url.getPort()));
            }
        }
    }

    @Test
    void aSocketInUseStopsTheStartAndStaysWithItsOwner() throws IOException {
        String urls = "--listen-client-urls=unix://%s/first,unix://%1$s/plain".formatted(directory);

        assertThatThrownBy(() ->
                        start(directory.resolve("second"), urls, "--listen-peer-urls=http" + ANY))
                .hasMessageContaining("plain]: another process listens on this socket");
        assertThat(directory.resolve("first")).doesNotExist();
        assertThat(advertisedBy(listed("client").getFirst())).hasSize(1);
    }

    @Test
    void aMemberStartsWithoutAnyPortAndWithoutItsListenersFile() throws Exception {
        Path data = directory.resolve("third");
        Files.createDirectories(data.resolve("listeners.tmp/in the way"));
        Files.writeString(data.resolve("listeners"), "client http://127.0.0.1:1\n");
        URI client = URI.create("unix://" + directory + "/only");

        try (var _ =
                start(
                        data,
                        "--listen-client-urls=" + client,
                        "--listen-peer-urls=unix://" + directory + "/peer",
                        "--initial-advertise-peer-urls=unix://" + directory + "/peer")) {
            assertThat(head(client, get(""))).startsWith("HTTP/1.1 200");
            assertThat(data.resolve("listeners")).doesNotExist();
        }
    }

    @Test
    void withoutAQuorumAClientIsServedAfterTwoElectionTimeouts() throws Exception {
        String peer = "http://127.0.0.1:" + ServerPorts.next();
        long before = System.nanoTime();
        try (StoreServer alone =
                open(
                        directory.resolve("alone"),
                        "--listen-client-urls=http" + ANY,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=default=%s,other=http://127.0.0.1:%d"
                                .formatted(peer, ServerPorts.next()))) {
            URI client = URI.create("http://127.0.0.1:" + alone.clientPort());

            assertThat(head(client, "GET /livez HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 200");
            assertThat(Duration.ofNanos(System.nanoTime() - before))
                    .isGreaterThan(Duration.ofMillis(400));
            assertThat(alone.ready()).isNotDone();
        }
    }

    @Test
    void aStoppingMemberSendsGoAwayAndAnswersThePutThatHasBegun() throws Exception {
        StoreServer stopping =
                start(
                        directory.resolve("stopping"),
                        "--listen-client-urls=http" + ANY,
                        "--listen-peer-urls=http" + ANY);
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", stopping.clientPort())
                        .usePlaintext()
                        .build();
        try (stopping) {
            PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
            var _ = KVGrpc.newBlockingStub(channel).put(put);
            var begun =
                    ClientCalls.blockingClientStreamingCall(
                            channel, KVGrpc.getPutMethod(), CallOptions.DEFAULT);
            // Its answer shows that the headers of the call before it have arrived.
            var _ = KVGrpc.newBlockingStub(channel).put(put);
            var goAway = new CountDownLatch(1);
            channel.notifyWhenStateChanged(ConnectivityState.READY, goAway::countDown);

            Thread.startVirtualThread(stopping::close);
            goAway.await();
            var _ = begun.write(put);
            begun.halfClose();

            assertThat(begun.read().getHeader().getRevision()).isEqualTo(4);
        } finally {
            channel.shutdownNow();
        }
    }

    private static StoreServer start(Path data, String... more) throws Exception {
        StoreServer started = open(data, more);
        started.ready().get();
        return started;
    }

    private static StoreServer open(Path data, String... more) throws Exception {
        List<String> flags =
                new ArrayList<>(
                        List.of(
                                "--data-dir=" + data,
                                "--initial-cluster-token=" + data.getFileName(),
                                "--heartbeat-interval=20",
                                "--election-timeout=200",
                                "--advertise-client-urls=http" + ANY,
                                "--initial-advertise-peer-urls=http" + ANY));
        flags.addAll(List.of(more));
        Request.Start request = (Request.Start) StoreSettings.parse(flags, Map.of());
        return StoreServer.start(request.settings(), (_, _) -> {});
    }

    private List<URI> listed(String kind) throws IOException {
        return Files.readAllLines(directory.resolve("member/listeners")).stream()
                .filter(line -> line.startsWith(kind + " "))
                .map(line -> URI.create(line.substring(kind.length() + 1)))
                .toList();
    }

    private URI web() throws IOException {
        return listed("client-http").getFirst();
    }

    private static String get(String headers) {
        return "GET /health HTTP/1.1\r\n" + headers + "\r\n";
    }

    private static String head(URI url, String request) throws IOException {
        try (RawConnection connection = new RawConnection(url)) {
            return connection.send(request).readHead();
        }
    }

    private HttpResponse<String> overTls(URI url, String path) throws Exception {
        try (HttpClient http =
                HttpClient.newBuilder().sslContext(certificates.context(identity)).build()) {
            return http.send(
                    HttpRequest.newBuilder(url.resolve(path)).build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    /// The client URLs of the member, asked for by gRPC.
    private List<String> advertisedBy(URI url) throws IOException {
        NettyChannelBuilder builder =
                url.getScheme().startsWith("http")
                        ? NettyChannelBuilder.forAddress(url.getHost(), url.getPort())
                        : NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(url.getPath()))
                                .channelType(
                                        NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                                .eventLoopGroup(loop)
                                .withOption(ChannelOption.SO_KEEPALIVE, null)
                                .overrideAuthority("localhost");
        if (url.getScheme().endsWith("s")) {
            builder.sslContext(
                    GrpcSslContexts.forClient()
                            .trustManager(certificates.authority().toFile())
                            .keyManager(identity.certificate().toFile(), identity.key().toFile())
                            .build());
        } else {
            builder.usePlaintext();
        }
        ManagedChannel channel = builder.build();
        try {
            return ClusterGrpc.newBlockingStub(channel)
                    .memberList(MemberListRequest.getDefaultInstance())
                    .getMembers(0)
                    .getClientURLsList();
        } finally {
            channel.shutdownNow();
        }
    }
}

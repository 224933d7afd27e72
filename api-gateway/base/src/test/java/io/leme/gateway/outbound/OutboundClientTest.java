package io.leme.gateway.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.webhook.ServiceReference;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.gateway.webhook.WebhookCalls;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The client and a port on loopback, at which each test plays the server or the proxy.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OutboundClientTest {
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";
    private static final String NAME = "hook.localhost";
    private static final Duration PATIENT = Duration.ofMinutes(1);

    private static SSLContext tls;
    private static String caBundle;
    private static DialOptions options;

    private final Closer closer = new Closer();
    private OutboundClient client = new OutboundClient(Map.of());
    private ServerSocket port;
    private String host;

    @BeforeAll
    static void issue(@TempDir Path folder) throws Exception {
        var keys = PkiDirectory.open(folder, Clock.systemUTC(), new SecureRandom());
        caBundle =
                Base64.getEncoder().encodeToString(Files.readAllBytes(keys.authorityCertificate()));
        var profile =
                CertificateProfile.server(
                        "s", List.of("127.0.0.1", NAME, "kubernetes.default.svc"));
        tls = ClientTls.trustingAll(Optional.of(keys.identity("s", profile).read()));
        options = DialOptions.trusting(PemFiles.certificates(keys.authorityCertificate()));
    }

    @BeforeEach
    void listen() throws IOException {
        port = closer.add(new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1")));
        host = "127.0.0.1:" + port.getLocalPort();
    }

    @AfterEach
    void stop() {
        closer.close();
    }

    @Test
    void theGatewayIsCalledWithoutATunnelAndMayNotRedirectAroundIt() throws Exception {
        var proxy =
                new EgressProxy(
                        new EgressProxy.Tcp(HttpUrl.parse("http://" + host), Optional.empty()),
                        DialObserver.NONE);
        var services =
                new ServiceResolver() {
                    @Override
                    public InetSocketAddress resolve(ServiceReference service) {
                        return (InetSocketAddress) port.getLocalSocketAddress();
                    }

                    @Override
                    public EgressSelector egress() {
                        return new EgressSelector(Map.of("cluster", Optional.of(proxy)));
                    }
                };
        ObjectNode config = JsonNodeFactory.instance.objectNode().put("caBundle", caBundle);
        config.putObject("service").put("namespace", "default").put("name", "kubernetes");
        var call = new FutureTask<>(() -> WebhookCalls.post(services, config, "", PATIENT));
        Thread.ofVirtual().start(call);
        ScriptedPeer server = accept().secured(tls, "http/1.1");
        server.readUntil("{}");

        server.write(
                "HTTP/1.1 307 x\r\nLocation: http://" + host + "\r\nContent-Length: 0\r\n\r\n");

        assertThatThrownBy(call::get).hasMessageEndingWith("status 307");
    }

    @ParameterizedTest
    @CsvSource({
        "'', 0, EOF",
        "'a|', 1, malformed HTTP response",
        "a, 16384, malformed HTTP response"
    })
    void anEgressProxyMustAnswerWithABoundedHeader(String text, int times, String error)
            throws Exception {
        var proxy =
                new EgressProxy(
                        new EgressProxy.Tcp(HttpUrl.parse("http://" + host), Optional.empty()),
                        DialObserver.NONE);
        var target = InetSocketAddress.createUnresolved("::1", port.getLocalPort());
        var dial = new FutureTask<>(() -> proxy.socket(target, "", Optional.empty(), PATIENT));
        Thread.ofVirtual().start(dial);
        ScriptedPeer server = accept();
        assertThat(server.readHeader()).startsWith("CONNECT [::1]:" + target.getPort() + " HTTP");

        server.write(text.replace("|", "\r\n\r\n").repeat(times));
        server.socket().shutdownOutput();

        assertThatThrownBy(dial::get).hasMessageEndingWith(error);
    }

    @ParameterizedTest
    @CsvSource({"301,GET", "302,GET", "303,GET", "307,POST", "308,POST"})
    void onlySomeRedirectsKeepTheBody(int status, String method) throws Exception {
        Future<String> call = call("POST", "http://" + host);
        ScriptedPeer server = accept();
        server.readUntil("{}");
        server.write("HTTP/1.1 " + status + " x\r\nLocation: /b\r\nContent-Length: 1\r\n\r\nx");

        String second = method.equals("POST") ? server.readUntil("{}") : server.readHeader();
        server.write("HTTP/1.1 103 Early Hints\r\n\r\n" + OK);

        assertThat(second).startsWith(method + " /b ");
        assertThat(second.contains("Content-Length")).isEqualTo(method.equals("POST"));
        assertThat(call.get()).isEqualTo("ok");
    }

    @Test
    void onlyAReadIsRepeatedWhenAnOldConnectionDiesUnderIt() throws Exception {
        Future<String> first = call("GET", "http://" + host);
        ScriptedPeer old = answered(accept(), first);

        Future<String> read = call("GET", "http://" + host);
        old.readHeader();
        old.socket().close();
        ScriptedPeer next = answered(accept(), read);

        Future<String> write = call("POST", "http://" + host);
        next.readUntil("{}");
        next.socket().close();
        assertThatThrownBy(write::get).hasCauseInstanceOf(LostConnectionException.class);
    }

    @Test
    void aTimeoutEndsTheSilentConnectionAndTheIdleOnes() throws Exception {
        List<Future<String>> calls =
                List.of(call("GET", "http://" + host), call("GET", "http://" + host));
        List<ScriptedPeer> servers = List.of(accept(), accept());
        for (ScriptedPeer each : servers) {
            each.readHeader();
            each.write(OK);
        }
        assertThat(calls).map(Future::get).containsOnly("ok");

        assertThatThrownBy(() -> client.stream(get("http://" + host), Duration.ofMillis(1)))
                .hasMessage("context deadline exceeded");

        for (ScriptedPeer each : servers) {
            assertThatThrownBy(() -> each.readUntil("never")).isInstanceOf(EOFException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"Content-Length: 9,ok", "Transfer-Encoding: chunked,'2\r\nok\r\n'"})
    void aBodyThatIsCutIsAFailure(String field, String body) throws Exception {
        Future<String> call = call("GET", "http://" + host);
        ScriptedPeer server = accept();
        server.readHeader();
        server.write("HTTP/1.1 200 OK\r\n" + field + "\r\n\r\n" + body);
        server.socket().close();

        assertThatThrownBy(call::get).hasMessageEndingWith("unexpected EOF");
    }

    @Test
    void aStreamThatIsNotReadStopsNoOtherAndLosesNothing() throws Exception {
        Future<InputStream> slow =
                start(() -> client.stream(get("https://" + host), PATIENT).body());
        ScriptedPeer server = acceptHttp2(2);
        int stream = server.readFrame(ScriptedPeer.HEADERS);
        server.writeFrame(ScriptedPeer.HEADERS, 4, stream, "88");
        for (int i = 1; i <= 30; i++) {
            server.writeFrame(ScriptedPeer.DATA, i == 30 ? 1 : 0, stream, "00".repeat(16_000));
        }

        Future<String> other = call("GET", "https://" + host);
        server.answer(server.readFrame(ScriptedPeer.HEADERS));

        assertThat(other.get()).isEqualTo("ok");
        assertThat(slow.get().readAllBytes()).hasSize(30 * 16_000);
    }

    @Test
    void aFullConnectionGetsASecondAndACancelledRequestIsReset() throws Exception {
        Future<String> first = call("POST", "https://" + host);
        ScriptedPeer full = acceptHttp2(1);
        int held = full.readFrame(ScriptedPeer.DATA);

        Future<String> second = call("POST", "https://" + host);
        ScriptedPeer other = acceptHttp2(1);
        other.answer(other.readFrame(ScriptedPeer.DATA));
        assertThat(second.get()).isEqualTo("ok");

        first.cancel(true);
        assertThat(full.readFrame(ScriptedPeer.RESET)).isEqualTo(held);
    }

    @Test
    void aRequestThatTheServerHasNotBegunIsRepeated() throws Exception {
        Future<String> call = call("POST", "https://" + host);
        ScriptedPeer refusing = acceptHttp2(9);
        refusing.writeFrame(
                ScriptedPeer.RESET, 0, refusing.readFrame(ScriptedPeer.DATA), "00000007");
        ScriptedPeer leaving = acceptHttp2(9);
        leaving.readFrame(ScriptedPeer.DATA);
        leaving.writeFrame(ScriptedPeer.GO_AWAY, 0, 0, "00".repeat(8));
        ScriptedPeer last = acceptHttp2(9);
        last.answer(last.readFrame(ScriptedPeer.DATA));

        assertThat(call.get()).isEqualTo("ok");
    }

    @Test
    void aSilentConnectionIsLostAfter45SecondsUnlessItAnswersThePing() {
        var channel = new EmbeddedChannel();
        channel.freezeTime();
        var route =
                new ConnectionRoute(HttpUrl.parse("https://" + host), options, Optional.empty());
        var connection = new PooledConnection(channel, route, Http2Options.of(Map.of()), () -> {});
        connection.speak(true);
        channel.writeInbound(Unpooled.wrappedBuffer(HexFormat.of().parseHex("000000040000000000")));
        channel.releaseOutbound();

        pass(channel, 30);
        ByteBuf ping = channel.readOutbound();
        assertThat(ping.getByte(3)).isEqualTo((byte) ScriptedPeer.PING);
        channel.writeInbound(ping.setByte(4, 1));
        pass(channel, 44);
        assertThat(connection.reserve()).isTrue();

        pass(channel, 1);
        assertThat(connection.reserve()).isFalse();
        assertThat(channel.isOpen()).isFalse();
        assertThat(connection.failure()).containsInstanceOf(LostConnectionException.class);
        channel.finishAndReleaseAll();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void aProxyMakesATunnelAndAloneGetsItsPassword(String scheme) throws Exception {
        client = new OutboundClient(Map.of("HTTPS_PROXY", scheme + "://a:b@" + host));
        String target = NAME + ":" + port.getLocalPort();
        Future<String> call = call("GET", "https://" + target);
        ScriptedPeer proxy = scheme.equals("https") ? accept().secured(tls, "") : accept();
        assertThat(proxy.readHeader()).startsWith("CONNECT " + target + " ").contains("Basic YTpi");
        proxy.write("HTTP/1.1 200 OK\r\n\r\n");

        ScriptedPeer server = proxy.secured(tls, "http/1.1");
        assertThat(server.readHeader())
                .startsWith("GET / ")
                .contains(target)
                .doesNotContain("Basic");
        server.write(OK);
        assertThat(call.get()).isEqualTo("ok");
    }

    @Test
    void aNameWithAnUnderscoreIsAskedFor() throws Exception {
        var address = (InetSocketAddress) port.getLocalSocketAddress();
        var direct =
                new DialOptions(
                        Optional.empty(),
                        Optional.empty(),
                        "",
                        Optional.of(address),
                        Optional.empty(),
                        true);
        var request = OutboundRequest.get(HttpUrl.parse("https://a_b.localhost./"), direct);
        Future<?> call = start(() -> client.stream(request, PATIENT));
        ScriptedPeer server = accept();

        assertThat(server.readUntil("a_b")).endsWith((char) "a_b.localhost".length() + "a_b");
        server.write(OK);
        assertThatThrownBy(call::get).hasMessageEndingWith("HTTP response to HTTPS client");
    }

    @Test
    void aSocksProxyGetsTheNameAndItsPassword() throws Exception {
        client = new OutboundClient(Map.of("HTTP_PROXY", "socks5://a:secret@" + host));
        Future<String> call = call("GET", "http://" + NAME + ":" + port.getLocalPort());
        ScriptedPeer proxy = accept();
        proxy.readUntil("\0\2");
        proxy.write("\5\2");
        proxy.readUntil("secret");
        proxy.write("\1\0");
        proxy.readUntil(NAME);
        proxy.write("\5\0\0\1\0\0\0\0\0\0");

        answered(proxy, call);
    }

    @Test
    void theRefusalOfAProxyIsReportedWithoutItsPassword() throws Exception {
        client = new OutboundClient(Map.of("HTTPS_PROXY", "a:secret@" + host));
        Future<String> call = call("GET", "https://" + NAME + ":" + port.getLocalPort());
        ScriptedPeer proxy = accept();
        proxy.readHeader();
        proxy.write("HTTP/1.1 407 Who\r\nContent-Length: 0\r\n\r\n");

        assertThatThrownBy(call::get)
                .hasMessageContainingAll("proxyconnect", "407 Who")
                .hasMessageNotContaining("secret");
    }

    private static void pass(EmbeddedChannel channel, int seconds) {
        for (int i = 0; i < seconds; i++) {
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runPendingTasks();
        }
    }

    private static ScriptedPeer answered(ScriptedPeer server, Future<String> call)
            throws Exception {
        server.readHeader();
        server.write(OK);
        assertThat(call.get()).isEqualTo("ok");
        return server;
    }

    private ScriptedPeer accept() throws IOException {
        return new ScriptedPeer(closer.add(port.accept()));
    }

    private ScriptedPeer acceptHttp2(int maxStreams) throws IOException {
        ScriptedPeer server = accept().secured(tls, "h2");
        server.readUntil("SM\r\n\r\n");
        server.writeFrame(ScriptedPeer.SETTINGS, 0, 0, "0003%08x".formatted(maxStreams));
        server.writeFrame(ScriptedPeer.SETTINGS, 1, 0, "");
        return server;
    }

    private static OutboundRequest get(String url) {
        return OutboundRequest.get(HttpUrl.parse(url), options);
    }

    private Future<String> call(String method, String url) {
        OutboundRequest request =
                get(url).withMethod(
                                method,
                                method.equals("GET") ? List.of() : List.of("{}".getBytes(UTF_8)));
        return start(
                () -> new String(client.fetch(request, _ -> true, PATIENT, 100).body(), UTF_8));
    }

    private static <T> Future<T> start(Callable<T> call) {
        var task = new FutureTask<>(call);
        Thread.ofVirtual().start(task);
        return task;
    }
}

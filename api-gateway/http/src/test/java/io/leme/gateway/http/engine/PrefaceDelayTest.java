package io.leme.gateway.http.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.config.ConnectionSettings;
import io.leme.gateway.config.ShutdownSettings;
import io.leme.gateway.http.GrpcProtocol;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.net.SocketTimeoutException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class PrefaceDelayTest {
    @Test
    void aClientThatWaitsForThePrefaceWaitsForTheStartAndProbesDoNot(@TempDir Path folder)
            throws Exception {
        var keys =
                new KeyServing(_ -> true, new CountDownLatch(1), KeyServing.NONE.calls(), () -> 0);
        try (var port =
                        TestPort.open(
                                0,
                                TestPort.tls(folder, Map.of()),
                                ConnectionSettings.STANDARD,
                                ShutdownSettings.AT_ONCE,
                                _ -> Reply.text(Reply.OK, "ok"),
                                keys);
                var socket =
                        (SSLSocket)
                                TestPort.context()
                                        .getSocketFactory()
                                        .createSocket(
                                                "127.0.0.1", port.server().address().getPort())) {
            var offer = socket.getSSLParameters();
            offer.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(offer);
            socket.getOutputStream()
                    .write(ByteBufUtil.getBytes(Http2CodecUtil.connectionPrefaceBuf()));

            for (var version : HttpClient.Version.values()) {
                try (var probe =
                        HttpClient.newBuilder()
                                .sslContext(TestPort.context())
                                .version(version)
                                .build()) {
                    var response =
                            probe.send(port.get("/livez"), HttpResponse.BodyHandlers.ofString());
                    assertThat(response.version()).isEqualTo(version);
                }
            }
            socket.setSoTimeout(1);
            assertThatThrownBy(socket.getInputStream()::read)
                    .isInstanceOf(SocketTimeoutException.class);

            keys.served().countDown();
            socket.setSoTimeout(0);
            assertThat(socket.getInputStream().read()).isNotNegative();
        }
    }

    @Test
    void theWaitForTheStartCountsTowardsADeadline(@TempDir Path folder) throws Exception {
        var nanos = new AtomicLong();
        var keys =
                new KeyServing(
                        _ -> true, new CountDownLatch(0), KeyServing.NONE.calls(), nanos::get);
        Handler late =
                exchange -> {
                    nanos.addAndGet(Duration.ofSeconds(2).toNanos());
                    return Reply.text(
                            Reply.OK, GrpcProtocol.timeout(exchange.request()).toString());
                };
        try (var port =
                        TestPort.open(
                                0,
                                TestPort.tls(folder, Map.of()),
                                ConnectionSettings.STANDARD,
                                ShutdownSettings.AT_ONCE,
                                late,
                                keys);
                var client = HttpClient.newBuilder().sslContext(TestPort.context()).build()) {
            for (var each : Map.of("5S", "PT3S", "1S", "PT0S").entrySet()) {
                var request =
                        HttpRequest.newBuilder(port.get("/a").uri())
                                .header("grpc-timeout", each.getKey());

                assertThat(
                                client.send(request.build(), HttpResponse.BodyHandlers.ofString())
                                        .body())
                        .contains(each.getValue());
            }
        }
    }
}

package io.leme.launcher.machine;

import io.leme.gateway.server.StartupException;
import io.leme.launcher.machine.JoinProtocol.Application;
import io.leme.launcher.machine.JoinProtocol.Greeting;
import io.leme.launcher.machine.JoinProtocol.Refusal;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/// A new machine's connection to a gateway of the cluster that its token pins.
///
/// All methods throw a [StartupException] if the cluster has refused, and an [IOException] if the
/// outcome is unknown.
record JoinClient(URI gateway, JoinToken token, X509Certificate authority) {
    private static final Duration MAX_CLOCK_ERROR = Duration.ofMinutes(1);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_RESPONSE_BYTES = 32 << 20;
    private static final int ATTEMPTS = 5;

    static JoinClient connect(URI gateway, JoinToken token, InstantSource clock)
            throws IOException, InterruptedException {
        var response =
                send(
                        gateway,
                        HttpRequest.newBuilder(gateway.resolve(JoinProtocol.GREETING)),
                        Optional.empty());
        if (response.statusCode() / 100 == 4) {
            throw new StartupException(gateway + " is not the gateway of a 'leme up' that invites");
        }
        Greeting greeting = read(response, Greeting.class);
        X509Certificate authority =
                token.pinnedAmong(PemFiles.certificates(gateway.toString(), greeting.authorities()))
                        .orElseThrow(() ->
                                new StartupException(
                                        "the token is not for the cluster at "
                                                + gateway
                                                + ", which has another CA"));
        Instant theirs = Instant.ofEpochMilli(greeting.epochMillis());
        Instant ours = Instant.ofEpochMilli(clock.millis());
        if (Duration.between(theirs, ours).abs().compareTo(MAX_CLOCK_ERROR) > 0) {
            throw new StartupException(
                    "the clock says %s here and %s at %s; correct the wrong one"
                            .formatted(ours, theirs, gateway));
        }
        return new JoinClient(gateway, token, authority);
    }

    /// This machine's address on the route to the gateway.
    String routedAddress() throws IOException {
        // Connecting a datagram socket sends nothing.
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(gateway.getHost(), gateway.getPort()));
            return socket.getLocalAddress().getHostAddress();
        }
    }

    <T extends Record> T post(String path, Application applicant, Class<T> type)
            throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(ClientTls.byAddress(gateway.resolve(path)))
                        .header("Authorization", "Bearer " + token.text())
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(RecordJson.write(applicant)));
        return read(send(gateway, request, Optional.of(List.of(authority))), type);
    }

    private static <T extends Record> T read(HttpResponse<String> response, Class<T> type)
            throws IOException {
        String source = "the response of " + response.uri();
        if (response.statusCode() == HttpURLConnection.HTTP_OK) {
            return RecordJson.read(response.body(), type, source);
        }
        String message =
                RecordJson.read(response.body(), Refusal.class, source)
                        .message()
                        .replaceAll("\\p{C}", "?");
        if (response.statusCode() / 100 == 4) {
            throw new StartupException(message);
        }
        throw new IOException(message);
    }

    private static HttpResponse<String> send(
            URI gateway, HttpRequest.Builder builder, Optional<List<X509Certificate>> trusted)
            throws IOException, InterruptedException {
        HttpRequest request = builder.timeout(REQUEST_TIMEOUT).build();
        var body =
                HttpResponse.BodyHandlers.limiting(
                        HttpResponse.BodyHandlers.ofString(), MAX_RESPONSE_BYTES);
        // By this name, a gateway presents the generated certificate also beside --tls-cert-file.
        var tls = new SSLParameters();
        tls.setServerNames(List.of(new SNIHostName("kubernetes")));
        try (HttpClient client =
                HttpClient.newBuilder()
                        .sslContext(ClientTls.of(trusted, Optional.empty()))
                        .sslParameters(tls)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(CONNECT_TIMEOUT)
                        .build()) {
            for (int attempt = 1; ; attempt++) {
                HttpResponse<String> response = client.send(request, body);
                if (response.statusCode() != HttpURLConnection.HTTP_UNAVAILABLE
                        || attempt == ATTEMPTS) {
                    return response;
                }
                Thread.sleep(Duration.ofSeconds(attempt));
            }
        } catch (SSLException | GeneralSecurityException e) {
            throw new IOException("TLS with " + gateway + " failed: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException("no gateway answers at " + gateway, e);
        }
    }
}

package io.leme.bench.verify.gateway;

import io.leme.bench.cluster.LocalGateway;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// Two gateways of one store, and the connections of their clients.
final class GatewayPair implements AutoCloseable {
    private final String administratorToken = UUID.randomUUID().toString();
    private final String tenantToken = UUID.randomUUID().toString();
    private final List<FaultyGateway> gateways = new ArrayList<>();
    private final List<HttpClient> clients = new ArrayList<>();

    /// Starts `g1` and `g2`, and returns when both are ready. Each logs to `NAME.log`.
    void start(List<String> javaOptions, List<URI> members, Path directory)
            throws IOException, InterruptedException {
        Path tokens =
                Files.write(
                        directory.resolve("tokens.csv"),
                        List.of(
                                administratorToken + ",administrator,1,system:masters",
                                tenantToken + "," + GatewayTraffic.TENANT + ",2"));
        List<String> program = new ArrayList<>(LocalGateway.command(javaOptions));
        program.add("--token-auth-file=" + tokens);
        program.add("--service-cluster-ip-range=" + GatewayTraffic.SERVICE_NETWORK);
        gateways.add(new FaultyGateway(directory.resolve("g1"), program, members));
        gateways.getFirst().start();
        gateways.getFirst().await(FaultyGateway::isListening);
        gateways.add(new FaultyGateway(directory.resolve("g2"), program, members));
        gateways.getLast().copyKeysOf(gateways.getFirst());
        gateways.getLast().start();
        for (FaultyGateway each : gateways) {
            each.await(FaultyGateway::hasStarted);
        }
    }

    List<FaultyGateway> gateways() {
        return List.copyOf(gateways);
    }

    List<GatewayTraffic.Callers> connect(GatewayRecording recording) throws IOException {
        HttpClient http =
                HttpClient.newBuilder()
                        .sslContext(trusting(gateways.getFirst().authority()))
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .build();
        clients.add(http);
        return gateways.stream()
                .map(each ->
                        new GatewayTraffic.Callers(
                                new GatewayCaller(
                                        each.toString(),
                                        each.url(),
                                        http,
                                        administratorToken,
                                        recording),
                                new GatewayCaller(
                                        each.toString(), each.url(), http, tenantToken, recording)))
                .toList();
    }

    private static SSLContext trusting(Path authority) throws IOException {
        try (InputStream pem = Files.newInputStream(authority)) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            trusted.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException invalid) {
            throw new IOException(authority + " can't be used", invalid);
        }
    }

    @Override
    public void close() {
        clients.forEach(HttpClient::shutdownNow);
        gateways.forEach(FaultyGateway::close);
    }
}

package io.leme.store;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.TlsChannelCredentials;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.leme.store.config.StoreSettings;
import io.leme.store.config.StoreSettings.Request;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.testbed.cluster.TestCertificates.Identity;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// A single member in this process, on ports that were free. Closing it shuts down the channels
/// that it has opened.
public final class RunningStore implements AutoCloseable {
    public final int clientPort;
    private final StoreServer server;
    private final AtomicReference<String> halted = new AtomicReference<>();
    private final List<ManagedChannel> channels = new CopyOnWriteArrayList<>();

    private RunningStore(int clientPort, StoreSettings settings) throws IOException {
        this.clientPort = clientPort;
        this.server = StoreServer.start(settings, (reason, cause) -> halted.set(reason));
    }

    /// With `scheme` on the client port and further flags; ready to serve.
    public static RunningStore start(Path directory, String scheme, String... more)
            throws Exception {
        int clientPort = ServerPorts.next();
        String client = scheme + "://127.0.0.1:" + clientPort;
        String peer = "http://127.0.0.1:" + ServerPorts.next();
        List<String> flags =
                new ArrayList<>(
                        List.of(
                                "--data-dir=" + directory.resolve("member"),
                                "--bcrypt-cost=4",
                                "--listen-client-urls=" + client,
                                "--advertise-client-urls=" + client,
                                "--listen-peer-urls=" + peer,
                                "--initial-advertise-peer-urls=" + peer,
                                "--initial-cluster=default=" + peer));
        flags.addAll(List.of(more));
        Request.Start start = (Request.Start) StoreSettings.parse(flags, Map.of());
        RunningStore store = new RunningStore(clientPort, start.settings());
        store.server.ready().get(2, TimeUnit.MINUTES);
        return store;
    }

    /// Starts a member with TLS. The CA of `certificates` signs server and client certificates.
    static RunningStore startWithTls(Path directory, TestCertificates certificates, String... more)
            throws Exception {
        Identity server = certificates.issue("server");
        List<String> flags = new ArrayList<>();
        flags.add("--cert-file=" + server.certificate());
        flags.add("--key-file=" + server.key());
        flags.add("--trusted-ca-file=" + certificates.authority());
        flags.addAll(List.of(more));
        return start(directory, "https", flags.toArray(String[]::new));
    }

    /// A new channel to the client port, without TLS.
    public ManagedChannel connect() {
        return open(plaintext());
    }

    ManagedChannel connectWithUserAgent(String userAgent) {
        return open(plaintext().userAgent(userAgent));
    }

    ManagedChannel connectWithTls(TestCertificates certificates, Identity client)
            throws IOException {
        var tls =
                TlsChannelCredentials.newBuilder()
                        .keyManager(client.certificate().toFile(), client.key().toFile())
                        .trustManager(certificates.authority().toFile())
                        .build();
        return open(NettyChannelBuilder.forAddress("127.0.0.1", clientPort, tls));
    }

    /// A channel without a network, whose calls have the identity `commonName`.
    public ManagedChannel inProcessChannel(String commonName) {
        String endpoint = server.openInProcess(commonName);
        return open(InProcessChannelBuilder.forName(endpoint.substring("in-process:".length())));
    }

    private NettyChannelBuilder plaintext() {
        return NettyChannelBuilder.forAddress("127.0.0.1", clientPort).usePlaintext();
    }

    private ManagedChannel open(ManagedChannelBuilder<?> builder) {
        ManagedChannel channel = builder.build();
        channels.add(channel);
        return channel;
    }

    /// The body of what the client port answers without TLS.
    public String get(String path) throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + clientPort + path);
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(address).build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        server.close();
        if (halted.get() != null) {
            throw new AssertionError("the member halted: " + halted.get());
        }
    }
}

package io.leme.store;

import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.leme.fixtures.FreePorts;
import io.leme.store.config.StoreSettings;
import io.leme.store.config.StoreSettings.Request;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// A single member in this process, on ports that were free.
public final class RunningStore implements AutoCloseable {
    public final int clientPort;
    private final StoreServer server;
    private final AtomicReference<String> halted = new AtomicReference<>();

    private RunningStore(int clientPort, StoreSettings settings) throws IOException {
        this.clientPort = clientPort;
        this.server = StoreServer.start(settings, (reason, cause) -> halted.set(reason));
    }

    /// With `scheme` on the client port and further flags; ready to serve.
    public static RunningStore start(Path directory, String scheme, String... more)
            throws Exception {
        int clientPort = FreePorts.take();
        String client = scheme + "://127.0.0.1:" + clientPort;
        String peer = "http://127.0.0.1:" + FreePorts.take();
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

    /// A channel without a network, whose calls have the identity `commonName`.
    public ManagedChannel inProcessChannel(String commonName) {
        String endpoint = server.openInProcess(commonName);
        return InProcessChannelBuilder.forName(endpoint.substring("in-process:".length())).build();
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
        server.close();
        if (halted.get() != null) {
            throw new AssertionError("the member halted: " + halted.get());
        }
    }
}

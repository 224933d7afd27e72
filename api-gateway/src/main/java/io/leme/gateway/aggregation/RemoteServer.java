package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.codec.JsonText;
import io.leme.gateway.pki.PkiException;
import io.leme.gateway.registry.Resource;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An aggregated API server, for one of its groups and versions. A thread checks every few seconds
/// whether it answers.
///
/// Threads: any.
public final class RemoteServer implements AutoCloseable {

    private static final Duration WHILE_AVAILABLE = Duration.ofSeconds(30);
    private static final Duration WHILE_MISSING = Duration.ofSeconds(1);
    private static final Duration SHORTEST_CLIENT = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(RemoteServer.class);
    private static final int MAX_RESOURCE_LIST_BYTES = 1 << 20;

    private final RemoteApi api;
    private final Connector connector;
    private final ServiceCheck service;
    private final Consumer<RemoteServer> checked;
    private final Thread checks;
    private final RemoteClient requests;
    private final RemoteOpenApi openApi;
    private volatile Availability availability =
            Availability.missing("NotChecked", "the server has not been asked yet");
    private volatile List<Resource> resources = List.of();
    private volatile boolean closed;
    private volatile @Nullable HttpClient client;
    private Instant connected = Instant.EPOCH;

    /// Makes a client with the certificates that are valid now.
    @FunctionalInterface
    interface Connector {
        HttpClient connect() throws GeneralSecurityException, IOException;
    }

    /// @param checked called after each check by its thread
    RemoteServer(
            RemoteApi api,
            Connector connector,
            ServiceCheck service,
            Consumer<RemoteServer> checked) {
        this.api = api;
        this.connector = connector;

        this.service = service;
        this.checked = checked;
        this.requests = new RemoteClient(api, this::client);
        this.openApi = new RemoteOpenApi(requests);
        this.checks = Thread.ofVirtual().name("api-" + api.name()).unstarted(this::checkRepeatedly);
    }

    void start() {
        checks.start();
    }

    RemoteApi api() {
        return api;
    }

    Availability availability() {
        return availability;
    }

    public boolean isAvailable() {
        return availability.available();
    }

    /// Its resources when it last answered.
    List<Resource> resources() {
        return resources;
    }

    /// Sends a request of a caller. The server must have been available.
    ///
    /// @param target path and query, encoded
    /// @param request everything but the address
    public HttpResponse<InputStream> send(String target, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return client().send(
                        request.uri(URI.create(api.root() + target)).build(),
                        HttpResponse.BodyHandlers.ofInputStream());
    }

    @Override
    public void close() {
        closed = true;
        checks.interrupt();
    }

    private void checkRepeatedly() {
        try {
            while (!closed) {
                boolean passed = check();
                renewClient();
                Thread.sleep(passed ? WHILE_AVAILABLE : WHILE_MISSING);
            }
        } catch (InterruptedException _) {
            // The server is not served any more, or the gateway stops.
        }
    }

    /// A check that can't be made, because the store can't be read, leaves the last result.
    ///
    /// @return whether the server has answered
    private boolean check() throws InterruptedException {
        try {
            Optional<Availability> fault = service.fault(api);
            availability = fault.isPresent() ? fault.get() : discover();
            checked.accept(this);
            return isAvailable();
        } catch (RuntimeException failure) {
            LOG.info("Can't check {} now: {}", api.name(), failure.toString());
            return false;
        }
    }

    /// The gateway's certificate may have been renewed since the client was made.
    private void renewClient() {
        if (client == null
                || isAvailable()
                || connected.plus(SHORTEST_CLIENT).isAfter(Instant.now())) {
            return;
        }
        try {
            client = connector.connect();
            connected = Instant.now();
        } catch (GeneralSecurityException | IOException | PkiException e) {
            LOG.warn("Keeping the certificate for {}: {}", api.name(), e.toString());
        }
    }

    private HttpClient client() {
        return Objects.requireNonNull(client, "the server has never been asked");
    }

    /// The first call makes the client, which is slow and not needed while the service is missing.
    private Availability discover() throws InterruptedException {
        if (client == null) {
            try {
                client = connector.connect();
                connected = Instant.now();
            } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
                return Availability.missing("FailedDiscoveryCheck", "its caBundle: " + e);
            }
        }
        try {
            HttpResponse<byte[]> answer =
                    requests.send(requests.request(api.path()), MAX_RESOURCE_LIST_BYTES);
            ObjectNode list = JsonText.parseStored(RemoteClient.body(answer));
            resources = RemoteResource.read(list, requests, openApi.refresh());
            return Availability.PASSED;
        } catch (IOException failure) {
            return Availability.missing(
                    "FailedDiscoveryCheck",
                    "failing or missing response from %s%s: %s"
                            .formatted(api.root(), api.path(), failure.getMessage()));
        }
    }
}

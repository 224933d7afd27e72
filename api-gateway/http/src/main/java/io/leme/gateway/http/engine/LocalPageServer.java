package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.metric.NoopMeterRegistry;
import com.linecorp.armeria.server.Server;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.http.Handler;
import io.leme.machinery.memory.MemoryBudget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionException;

/// A server without TLS on 127.0.0.1, for a command that shows pages to its user.
public final class LocalPageServer implements AutoCloseable {
    /// Not `localhost`, because another user may listen on the same port of `::1`.
    private static final String ADDRESS = "127.0.0.1";

    private static final int MAX_CONNECTIONS = 100;
    private static final int MAX_STREAMS = 16;
    private static final int MAX_BODY_BYTES = 1024;
    private static final int MAX_REQUEST_LINE = 64 * 1024;

    private final Server server;

    /// @param port 0 selects any free port
    /// @throws IOException if the port can't be opened
    public LocalPageServer(int port, Handler handler, MemoryBudget memory) throws IOException {
        var service =
                new ArmeriaService(
                        handler,
                        Thread::startVirtualThread,
                        memory.requests(),
                        ServingSettings.STANDARD,
                        KeyServing.NONE);
        server =
                Server.builder()
                        .http(new InetSocketAddress(InetAddress.ofLiteral(ADDRESS), port))
                        .maxNumConnections(MAX_CONNECTIONS)
                        .http2MaxStreamsPerConnection(MAX_STREAMS)
                        .maxRequestLength(MAX_BODY_BYTES)
                        .http1MaxInitialLineLength(MAX_REQUEST_LINE)
                        .requestTimeout(Duration.ofMinutes(1))
                        .meterRegistry(NoopMeterRegistry.get())
                        .disableServerHeader()
                        .errorHandler(new ArmeriaServer.ArmeriaErrorHandler())
                        .serviceUnder("/", service)
                        .build();
        try {
            server.start().join();
        } catch (CompletionException e) {
            close();
            String why = Objects.requireNonNullElse(e.getCause(), e).getMessage();
            throw new IOException("can't listen on %s:%d: %s".formatted(ADDRESS, port, why), e);
        }
    }

    /// The scheme, address and port.
    public String origin() {
        return "http://" + ADDRESS + ":" + server.activeLocalPort();
    }

    @Override
    public void close() {
        var _ = server.closeAsync();
    }
}

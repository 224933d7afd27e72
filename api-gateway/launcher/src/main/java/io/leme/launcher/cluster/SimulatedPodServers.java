package io.leme.launcher.cluster;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.connect.ContainerSimulation;
import io.leme.gateway.http.wire.HttpResponder;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.status.ApiException;
import io.leme.simulation.network.PodServers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.BiFunction;

/// Lets the proxy reach the ports of simulated pods as a port-forward does.
record SimulatedPodServers(ContainerSimulation containers) implements PodServers {
    private static final int INTERNAL_ERROR = 500;

    @Override
    public Optional<InetSocketAddress> program(KubeObject pod, int port) {
        return containers.program(pod.tree(), port);
    }

    @Override
    public void answer(KubeObject pod, int port, InputStream in, OutputStream out)
            throws IOException {
        try {
            replies(pod, port);
            // Each request reads the pod again, so that a client that keeps its connection sees
            // changes.
            new HttpResponder((method, path) -> reply(pod, port, method, path))
                    .serve(new Streams(in, out));
        } catch (UncheckedIOException closed) {
            throw closed.getCause();
        }
    }

    private Reply.Full reply(KubeObject pod, int port, String method, String path) {
        try {
            return replies(pod, port).apply(method, path);
        } catch (ApiException invalid) {
            return failure(invalid);
        }
    }

    /// @throws UncheckedIOException if nothing listens on the port
    private BiFunction<String, String, Reply.Full> replies(KubeObject pod, int port) {
        try {
            return containers
                    .connect(pod.tree(), port)
                    .orElseThrow(() ->
                            new UncheckedIOException(
                                    new ConnectException(
                                            "nothing listens on the port " + port + " of " + pod)));
        } catch (ApiException invalid) {
            return (_, _) -> failure(invalid);
        }
    }

    /// Names the annotation that is not valid.
    private static Reply.Full failure(ApiException invalid) {
        return Reply.text(INTERNAL_ERROR, invalid.getMessage() + "\n");
    }

    /// The proxy closes the socket.
    private record Streams(InputStream in, OutputStream out) implements DuplexStream {
        @Override
        public void close() {}
    }
}

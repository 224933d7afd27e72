package io.leme.gateway.http.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.NotFoundPage;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.connect.Kubelet.CommandRequest;
import io.leme.gateway.http.session.CommandStatus;
import io.leme.gateway.http.session.ProcessStreams;
import io.leme.gateway.http.session.Subprotocols;
import io.leme.gateway.http.wire.BackendConnection;
import io.leme.gateway.http.wire.BackgroundTask;
import io.leme.gateway.http.wire.HttpResponder;
import io.leme.gateway.http.wire.UpgradeRequest;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.TreeCost;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.PodLogOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Answers as the kubelet and the container runtime of a simulated node.
record SimulatedKubelet(ContainerSimulation containers, StreamBudget budget) implements Kubelet {
    private static final int INTERNAL_ERROR = 500;

    /// The buffers of one forwarded connection, with its request.
    private static final long PORT_BYTES = 96 * 1024;

    /// The pod, and what is parsed from its annotations.
    @Override
    public long keptBytes(ObjectNode pod) {
        return treeBytes(pod);
    }

    private static long treeBytes(JsonNode tree) {
        byte[] text = JsonText.compact(tree);
        return TreeCost.ofJson(text) + TreeCost.ofText(text.length);
    }

    @Override
    public InputStream log(
            ObjectNode pod, String container, PodLogOptions options, boolean verified) {
        return containers.log(pod, container, options);
    }

    @Override
    public Reply command(CommandRequest request, UpgradeRequest upgrade) {
        if (request.command().filter(List::isEmpty).isPresent()) {
            throw ApiErrors.badRequest("you must specify at least one command for the container");
        }
        if (!containers.isRunning(request.pod(), request.container())) {
            return Reply.text(
                    INTERNAL_ERROR,
                    "container not found (" + GoText.quoted(request.container()) + ")");
        }
        return Subprotocols.command(upgrade, request.streams(), streams -> run(request, streams));
    }

    private JsonNode run(CommandRequest request, ProcessStreams streams)
            throws IOException, InterruptedException {
        streams.resize().close();
        if (request.command().isEmpty()) {
            containers.attach(request.pod(), request.container(), streams);
            return CommandStatus.of(0);
        }
        return CommandStatus.of(
                containers.exec(
                        request.pod(), request.container(), request.command().get(), streams));
    }

    @Override
    public Reply portForward(ObjectNode pod, List<Integer> ports, UpgradeRequest upgrade) {
        long bytes = PORT_BYTES + treeBytes(pod.path("metadata"));
        return Subprotocols.portForward(
                upgrade,
                ports,
                (port, connection) -> {
                    try (var _ = budget.charge(bytes)) {
                        serve(pod, port, connection);
                    }
                });
    }

    private void serve(ObjectNode pod, int port, DuplexStream connection) throws IOException {
        Optional<InetSocketAddress> program = containers.program(pod, port);
        if (program.isPresent()) {
            relay(connection, program.get(), port);
            return;
        }
        ObjectMeta meta = ObjectMeta.of(pod);
        var replies =
                containers
                        .connect(pod, port)
                        .orElseThrow(() ->
                                new IOException(
                                        "error forwarding port %d to pod %s: connection refused"
                                                .formatted(port, meta.name())));
        new HttpResponder(replies).serve(connection);
    }

    /// Copies bytes until the program has sent its last.
    private static void relay(DuplexStream client, InetSocketAddress address, int port)
            throws IOException {
        try (var program =
                        BackendConnection.open(
                                address, "", Optional.empty(), Duration.ZERO, Optional.empty());
                var _ =
                        BackgroundTask.start(() -> {
                            client.in().transferTo(program.out());
                            program.endOutput();
                        })) {
            program.in().transferTo(client.out());
        } catch (ConnectException refused) {
            throw new IOException(
                    "error forwarding port %d to %s: connection refused"
                            .formatted(port, Backends.authority(address)),
                    refused);
        }
    }

    @Override
    public Reply proxy(ProxyRequest request) {
        return request.path().equals("/healthz")
                ? Reply.text(Reply.OK, "ok")
                : NotFoundPage.reply();
    }

    /// Passes a request to a port of a pod.
    Reply proxy(ProxyRequest request, ObjectNode pod, int port) {
        Reply.Full reply =
                containers
                        .connect(pod, port)
                        .orElseThrow(() ->
                                ProxyRequest.unreachable(
                                        "port %d of pod %s: connection refused"
                                                .formatted(port, ObjectMeta.of(pod).name())))
                        .apply(request.method(), request.targetPath());
        return new Reply.Full(reply.code(), request.replyFields(reply.fields(), ""), reply.body());
    }
}

package io.leme.launcher.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.connect.ContainerSimulation;
import io.leme.gateway.http.session.ProcessStreams;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.meta.option.PodLogOptions;
import io.leme.simulation.node.stream.SimulatedContainers;
import io.leme.simulation.node.stream.SimulatedPort;
import io.leme.simulation.node.stream.shell.Stdio;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/// Lets the HTTP handlers reach the simulated containers, of which they may know nothing.
record SimulationAdapter(SimulatedContainers containers, CatalogPods pods, Programs programs)
        implements ContainerSimulation {
    /// Finds the program on this machine to which a port of a pod leads.
    @FunctionalInterface
    interface Programs {
        Optional<ServiceBackend.LocalProgram> find(KubeObject pod, int port);
    }

    static SimulationAdapter of(
            Supplier<ResourceCatalog> catalog, InstantSource clock, Programs programs) {
        var pods = new CatalogPods(catalog);
        return new SimulationAdapter(new SimulatedContainers(pods, clock), pods, programs);
    }

    @Override
    public InputStream log(ObjectNode pod, String container, PodLogOptions options) {
        return containers.log(pod, container, options);
    }

    @Override
    public boolean isRunning(ObjectNode pod, String container) {
        return containers.isRunning(pod, container);
    }

    @Override
    public int exec(ObjectNode pod, String container, List<String> command, ProcessStreams streams)
            throws IOException, InterruptedException {
        return containers.exec(pod, container, command, stdio(streams));
    }

    @Override
    public void attach(ObjectNode pod, String container, ProcessStreams streams)
            throws IOException, InterruptedException {
        containers.attach(pod, container, stdio(streams));
    }

    private static Stdio stdio(ProcessStreams streams) {
        return new Stdio(streams.stdin(), streams.stdout(), streams.stderr(), streams.tty());
    }

    @Override
    public Optional<InetSocketAddress> program(ObjectNode pod, int port) {
        var asked = new KubeObject(ApiKind.POD, pod);
        // A forwarding outlasts the state of the pod that its request has read.
        return pods.find(asked.key())
                .map(found -> new KubeObject(ApiKind.POD, found))
                .filter(found -> found.uid().equals(asked.uid()))
                .map(found -> found.resourceVersion() < asked.resourceVersion() ? asked : found)
                .flatMap(current -> programs.find(current, port))
                .map(ServiceBackend.LocalProgram::address);
    }

    @Override
    public Optional<BiFunction<String, String, Reply.Full>> connect(ObjectNode pod, int port) {
        return containers
                .connect(pod, port)
                .map(server -> (method, path) -> reply(server.answer(method, path)));
    }

    private static Reply.Full reply(SimulatedPort.Answer answer) {
        List<HttpField> fields = new ArrayList<>();
        answer.headers().forEach((name, value) -> fields.add(new HttpField(name, value)));
        return new Reply.Full(
                answer.status(), fields, answer.body().getBytes(StandardCharsets.UTF_8));
    }
}

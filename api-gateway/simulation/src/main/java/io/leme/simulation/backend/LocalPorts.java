package io.leme.simulation.backend;

import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.backend.ServiceBackend.LocalProgram;
import io.leme.machinery.view.PodPhase;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Finds the programs on this machine to which ports of simulated pods lead. The annotation of the
/// pod comes first, then that of its workload, then those of the Services that select it.
///
/// Threads: any. No method blocks.
public record LocalPorts(ControllerContext context, LocalPortSeal seal) {
    /// The kinds whose annotations hold for their pods.
    static final List<ApiKind> WORKLOADS =
            List.of(ApiKind.DEPLOYMENT, ApiKind.STATEFUL_SET, ApiKind.DAEMON_SET);

    /// @param pod on a simulated node
    /// @param port a TCP port of the pod
    /// @return empty if the simulation answers there, or if the pod does not run
    public Optional<LocalProgram> find(KubeObject pod, int port) {
        return find(pod, port, UnaryOperator.identity());
    }

    /// @param newest may replace a cached Service by a newer state
    Optional<LocalProgram> find(KubeObject pod, int port, UnaryOperator<KubeObject> newest) {
        if (!pod.asPod().is(PodPhase.RUNNING)) {
            return Optional.empty();
        }
        var ports = new PodPorts(pod);
        Stream<LocalProgram> own =
                podAndWorkload(pod)
                        .flatMap(each -> sealed(each).stream())
                        .flatMap(list -> list.find(port, ports.name(port)).stream());
        Stream<LocalProgram> ofServices =
                context.informer(ApiKind.SERVICE).selecting(pod).stream()
                        .sorted(Comparator.comparing(KubeObject::name))
                        .map(newest)
                        .flatMap(service -> ofService(service, ports, port).stream());
        return Stream.concat(own, ofServices).findFirst();
    }

    /// The entries of a Service name its own ports.
    private Optional<LocalProgram> ofService(KubeObject service, PodPorts ports, int port) {
        return sealed(service)
                .flatMap(list ->
                        PodPorts.ofService(service)
                                .filter(each -> ports.target(each).equals(OptionalInt.of(port)))
                                .flatMap(each ->
                                        list
                                                .find(
                                                        each.path("port").asInt(),
                                                        each.path("name").asText(""))
                                                .stream())
                                .findFirst());
    }

    /// Only valid values are sealed.
    private Optional<LocalPortList> sealed(KubeObject object) {
        return object.annotation(LocalPortList.ANNOTATION)
                .filter(_ -> seal.isOn(object.meta(), object.kind().kind(), object.key()))
                .map(LocalPortList::parse);
    }

    /// The pod, and then its Deployment, StatefulSet or DaemonSet if it has one.
    Stream<KubeObject> podAndWorkload(KubeObject pod) {
        KubeObject controlled = controller(pod, ApiKind.REPLICA_SET).orElse(pod);
        return Stream.concat(
                Stream.of(pod),
                WORKLOADS.stream().flatMap(kind -> controller(controlled, kind).stream()));
    }

    private Optional<KubeObject> controller(KubeObject object, ApiKind kind) {
        return context.informer(kind).ownerOf(object).filter(object::isControlledBy);
    }
}

package io.leme.simulation.node;

import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.PodPhase;
import io.leme.simulation.node.pod.Stage;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Computes the usage of containers from annotations, for one request. A workload is the topmost
/// controller of a pod that is known here, such as its Deployment.
///
/// Threads: one.
final class PodLoads {
    private static final ComputeUsage IDLE = ComputeUsage.of("1m", "16Mi");

    private final Informer pods;
    private final Informer replicaSets;
    private final List<Informer> workloads;

    /// By the uid of the controller.
    private final Map<String, Long> readyCounts = new HashMap<>();

    PodLoads(Informer pods, Informer replicaSets, List<Informer> workloads) {
        this.replicaSets = replicaSets;
        this.pods = pods;
        this.workloads = workloads;
    }

    /// The usage of each running container of a pod in the phase Running, by name.
    Map<String, ComputeUsage> of(KubeObject pod) {
        Map<String, ComputeUsage> all = new LinkedHashMap<>();
        if (!pod.asPod().is(PodPhase.RUNNING)) {
            return all;
        }
        List<String> mains = running(pod, "containerStatuses");
        var each =
                new ComputeUsage(
                        ofPod(pod, Stage.CPU, Stage.TOTAL_CPU)
                                .map(cores -> share(cores, mains.size()))
                                .orElse(IDLE.cores()),
                        ofPod(pod, Stage.MEMORY, Stage.TOTAL_MEMORY)
                                .map(bytes -> share(bytes, mains.size()))
                                .orElse(IDLE.bytes()));
        mains.forEach(name -> all.put(name, ofContainer(pod, name, each)));
        running(pod, "initContainerStatuses")
                .forEach(name -> all.put(name, ofContainer(pod, name, IDLE)));
        return all;
    }

    private static List<String> running(KubeObject pod, String statuses) {
        return pod.status()
                .path(statuses)
                .valueStream()
                .filter(each -> each.path("state").has("running"))
                .map(each -> each.path("name").asText())
                .toList();
    }

    private static ComputeUsage ofContainer(KubeObject pod, String name, ComputeUsage usual) {
        return new ComputeUsage(
                Stage.CPU.ofContainer(pod, name).orElse(usual.cores()),
                Stage.MEMORY.ofContainer(pod, name).orElse(usual.bytes()));
    }

    /// The amount in the pod's own annotation, plus its share of the workload's total; empty if
    /// neither is annotated.
    private Optional<BigDecimal> ofPod(
            KubeObject pod, Stage<BigDecimal> own, Stage<BigDecimal> total) {
        Optional<KubeObject> workload =
                controllerOf(pod).map(each -> controllerOf(each).orElse(each));
        Optional<BigDecimal> shared =
                workload.flatMap(total::of)
                        .or(() -> total.of(pod))
                        .filter(_ -> serves(pod))
                        .map(amount -> share(amount, readyPeers(pod, workload)));
        return Stream.concat(own.of(pod).stream(), shared.stream()).reduce(BigDecimal::add);
    }

    private Optional<KubeObject> controllerOf(KubeObject object) {
        return Informer.ownerAmong(workloads, object);
    }

    /// How many pods share the total with this one, itself included.
    private long readyPeers(KubeObject pod, Optional<KubeObject> workload) {
        if (workload.isPresent()) {
            return readyCounts.computeIfAbsent(
                    workload.get().uid(), _ -> readyPods(workload.get()));
        }
        return pod.controller()
                .map(owner -> readyCounts.computeIfAbsent(owner.uid(), _ -> readySiblings(pod)))
                .orElse(1L);
    }

    private long readyPods(KubeObject workload) {
        Stream<KubeObject> sets = replicaSets.controlledBy(workload).stream();
        return Stream.concat(Stream.of(workload), sets)
                .flatMap(owner -> pods.controlledBy(owner).stream())
                .filter(PodLoads::serves)
                .count();
    }

    private long readySiblings(KubeObject pod) {
        return pods.in(pod.namespace()).stream()
                .filter(other -> other.controller().equals(pod.controller()) && serves(other))
                .count();
    }

    private static boolean serves(KubeObject pod) {
        return pod.asPod().isActive() && pod.asPod().isReady();
    }

    /// @param parts may be zero if the informer has changed during the request
    private static BigDecimal share(BigDecimal amount, long parts) {
        return amount.divide(BigDecimal.valueOf(Math.max(1, parts)), 9, RoundingMode.DOWN);
    }
}

package io.leme.bench.rig;

import io.leme.testbed.cluster.ProcessGroup;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.nio.file.Files;

/// What the control plane of a rig uses while it is idle, and for a Deployment.
///
/// @param idleCpuShare of one processor
/// @param boundSeconds from the start of `kubectl create` until all pods have nodes
/// @param cpuSeconds from the start of `kubectl create` until all pods are ready
/// @param loadedBytes the resident memory at that moment
public record ControlPlaneCost(
        double idleCpuShare,
        long idleBytes,
        double boundSeconds,
        double cpuSeconds,
        long loadedBytes) {
    /// @param idle the wait after the start, and the time that is measured after it
    public static ControlPlaneCost measure(Rig rig, Phases idle, int pods)
            throws IOException, InterruptedException {
        ProcessGroup servers = rig.controlPlane;
        // The watch starts first, so that its start is not measured.
        ServerProcess bound =
                rig.control.start(
                        "bound",
                        Machine.words(
                                "kubectl get pods --watch --field-selector spec.nodeName!= -o"
                                        + " name"));
        Thread.sleep(idle.warmUp());
        double beforeIdle = servers.cpuSeconds();
        Thread.sleep(idle.measure());
        double afterIdle = servers.cpuSeconds();
        long idleBytes = servers.residentBytes().sum();

        long start = System.nanoTime();
        rig.kubectl("create deployment load --image " + Rig.PAUSE_IMAGE + " --replicas " + pods);
        bound.awaitReady(
                "the Deployment",
                Polling.FAST,
                () ->
                        Files.readAllLines(bound.log()).stream()
                                        .filter(line -> line.startsWith("pod/load-"))
                                        .distinct()
                                        .count()
                                >= pods);
        double boundSeconds = (System.nanoTime() - start) / 1e9;
        bound.process().children().forEach(ProcessHandle::destroy);
        rig.await("rollout status deployment/load");
        return new ControlPlaneCost(
                (afterIdle - beforeIdle) / (idle.measure().toNanos() / 1e9),
                idleBytes,
                boundSeconds,
                servers.cpuSeconds() - afterIdle,
                servers.residentBytes().sum());
    }
}

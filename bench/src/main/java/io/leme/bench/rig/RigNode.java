package io.leme.bench.rig;

import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/// Runs containerd and a kubelet on a machine.
record RigNode(Machine machine) {
    private void startRuntime() throws IOException, InterruptedException {
        machine.run("busybox sysctl -w net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1");
        machine.run(
                "cp -as", RigHost.plugins().orElseThrow().toRealPath().toString(), "/opt/cni/bin");
        machine.write("/etc/containerd/config.toml", RigDirectory.resource("containerd.toml"));
        machine.start("containerd", List.of("containerd"))
                .awaitReady(
                        "containerd",
                        Polling.NORMAL,
                        () -> machine.has("/run/containerd/containerd.sock"));
        machine.run(
                "sh -ec",
                "for each in /rig/images/*.tar; do ctr -n k8s.io images import $each; done");
    }

    /// Starts the kubelet when kubeadm has configured it, in the place of systemd.
    ///
    /// @param command `kubeadm join` or `kubeadm init`
    /// @return the kubelet
    ServerProcess start(String command) throws IOException, InterruptedException {
        startRuntime();
        machine.write(
                "/etc/kubernetes/kubelet.conf.d/rig.conf", RigDirectory.resource("kubelet.conf"));
        machine.run("mkdir /etc/kubernetes/manifests");
        ServerProcess kubeadm =
                machine.start(
                        "kubeadm",
                        Machine.words(
                                command, "--ignore-preflight-errors=SystemVerification,ImagePull"));
        kubeadm.awaitReady(
                "kubeadm",
                Polling.NORMAL,
                () -> Files.readString(kubeadm.log()).contains("Starting the kubelet"));
        ServerProcess kubelet = startKubelet();
        kubelet.awaitReady("the kubelet", Polling.NORMAL, () -> !kubeadm.isAlive());
        if (kubeadm.process().exitValue() != 0) {
            throw new IOException(
                    "kubeadm failed:\n" + kubeadm.logTail() + "\n" + kubelet.logTail());
        }
        return kubelet;
    }

    ServerProcess startKubelet() throws IOException {
        return machine.start(
                "kubelet",
                Machine.words(
                        """
                        kubelet --config /var/lib/kubelet/config.yaml
                        --config-dir /etc/kubernetes/kubelet.conf.d
                        --bootstrap-kubeconfig /etc/kubernetes/bootstrap-kubelet.conf
                        --kubeconfig /etc/kubernetes/kubelet.conf
                        """));
    }
}

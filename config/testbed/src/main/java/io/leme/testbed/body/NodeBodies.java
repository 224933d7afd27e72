package io.leme.testbed.body;

import static io.leme.testbed.body.PodText.join;

import io.leme.machinery.meta.KubernetesTime;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/// The bodies of the requests about a node, as its kubelet and the scheduler send them.
public final class NodeBodies {
    private static final int IMAGES = 25;
    private static final List<String> CONDITIONS =
            List.of("MemoryPressure", "DiskPressure", "PIDPressure", "Ready");

    private NodeBodies() {}

    public static byte[] node(String name, Instant now) {
        String conditions = join(CONDITIONS.size(), i -> condition(CONDITIONS.get(i), now));
        String images = join(IMAGES, NodeBodies::image);
        String resources = "{\"cpu\":\"16\",\"memory\":\"64Gi\",\"pods\":\"110\"}";
        return ProtobufBodies.of(
                """
                {"apiVersion":"v1","kind":"Node","metadata":{"name":"%1$s","labels":{\
                "kubernetes.io/hostname":"%1$s","kubernetes.io/os":"linux",\
                "kubernetes.io/arch":"amd64"}},"status":{"capacity":%2$s,"allocatable":%2$s,\
                "conditions":[%3$s],"addresses":[{"type":"Hostname","address":"%1$s"}],\
                "nodeInfo":{"machineID":"%1$s","operatingSystem":"linux",\
                "architecture":"amd64"},"images":[%4$s]}}\
                """
                        .formatted(name, resources, conditions, images));
    }

    private static String condition(String type, Instant now) {
        return """
        {"type":"%1$s","status":"%2$s","lastHeartbeatTime":"%3$s","lastTransitionTime":"%3$s",\
        "reason":"Kubelet%1$s"}\
        """
                .formatted(type, type.equals("Ready") ? "True" : "False", now);
    }

    private static String image(int number) {
        return """
        {"names":["registry.example.com/image-%1$d@sha256:%1$064x",\
        "registry.example.com/image-%1$d:1.0"],"sizeBytes":100000000}\
        """
                .formatted(number);
    }

    /// The patch of a node's status in which nothing but the time has changed.
    public static byte[] heartbeat(Instant now) {
        String order = join(CONDITIONS.size(), i -> "{\"type\":\"" + CONDITIONS.get(i) + "\"}");
        String conditions =
                join(
                        CONDITIONS.size(),
                        i ->
                                "{\"type\":\"%s\",\"lastHeartbeatTime\":\"%s\"}"
                                        .formatted(CONDITIONS.get(i), now));
        return "{\"status\":{\"$setElementOrder/conditions\":[%s],\"conditions\":[%s]}}"
                .formatted(order, conditions)
                .getBytes(StandardCharsets.UTF_8);
    }

    /// Creates or renews the lease of a node, in JSON.
    ///
    /// @param nodeUid empty for a lease without an owner
    /// @param version of the lease to renew; empty to create it
    public static OutgoingRequest writeLease(
            String leases, String node, String nodeUid, String version) {
        String owner =
                nodeUid.isEmpty()
                        ? ""
                        : """
                        ,"ownerReferences":[\
                        {"apiVersion":"v1","kind":"Node","name":"%s","uid":"%s"}]\
                        """
                                .formatted(node, nodeUid);
        String lease =
                """
                {"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"%1$s",\
                "resourceVersion":"%2$s"%3$s},"spec":{"holderIdentity":"%1$s",\
                "leaseDurationSeconds":40,"renewTime":"%4$s"}}\
                """
                        .formatted(
                                node, version, owner, KubernetesTime.microseconds(Instant.now()));
        return version.isEmpty()
                ? OutgoingRequest.post(leases, lease)
                : OutgoingRequest.of(
                        HttpMethod.PUT,
                        leases + "/" + node,
                        lease.getBytes(StandardCharsets.UTF_8));
    }

    public static byte[] binding(String pod, String node) {
        return ProtobufBodies.of(
                """
                {"apiVersion":"v1","kind":"Binding","metadata":{"name":"%s"},\
                "target":{"kind":"Node","name":"%s"}}\
                """
                        .formatted(pod, node));
    }
}

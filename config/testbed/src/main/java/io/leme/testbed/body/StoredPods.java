package io.leme.testbed.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.testbed.http.ApiCaller;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;

/// The values that the pods of one ReplicaSet have in the store. They are copies of a pod that a
/// server has created and its kubelet has reported, with its defaults and managed fields.
public record StoredPods(String namespace, ReplicaSetPods owner, BodyTemplate value) {
    private static final int NODES = 100;
    private static final String UID = BodyTemplate.placeholder('u', 36);

    /// Valid values, which are placeholders once the pod is stored.
    private static final String CONTAINER_ID = "c".repeat(PodText.CONTAINER_ID_LENGTH);

    private static final String TIME = "2001-02-03T04:05:06Z";
    private static final String ADDRESS = "10.200.200.200";
    private static final String STATUS =
            """
            {"status":{"phase":"Running","podIP":"%3$s","podIPs":[{"ip":"%3$s"}],"conditions":[\
            {"type":"Ready","status":"True","lastTransitionTime":"%2$s"}],"containerStatuses":[\
            {"name":"app","state":{"running":{"startedAt":"%2$s"}},"ready":true,"restartCount":0,\
            "image":"app","imageID":"app","containerID":"containerd://%1$s"}]}}\
            """
                    .formatted(CONTAINER_ID, TIME, ADDRESS);

    /// Creates the ReplicaSet, and leaves no pod.
    public static StoredPods create(BenchNamespace namespace, int deployment)
            throws IOException, InterruptedException {
        var pods = DeploymentPods.single(namespace, deployment, ReplicaSetPods.MIN_BYTES);
        ApiCaller api = namespace.caller();
        api.call(pods.createInJson(0), 201);
        var report = pods.patchStatus(0, STATUS.getBytes(UTF_8)).accepting("application/json");
        JsonNode pod = api.call(report, 200).json();
        api.call(pods.delete(0), 200);
        pod.withObjectProperty("metadata").put("uid", UID).remove("resourceVersion");
        var placeholders =
                List.of(
                        pods.owner(0).name(0),
                        ReplicaSetPods.nodeName(0),
                        UID,
                        ADDRESS,
                        CONTAINER_ID,
                        TIME);
        return new StoredPods(
                namespace.name(), pods.owner(0), BodyTemplate.json(pod.toString(), placeholders));
    }

    /// The pod after a start of its container, which has a new id each time.
    public byte[] value(long pod, Instant started, RandomGenerator random) {
        var identity = new SplittableRandom(pod * 31 + owner.deployment().hashCode());
        byte[] container = new byte[CONTAINER_ID.length() / 2];
        random.nextBytes(container);
        return value.fill(
                owner.name(pod),
                ReplicaSetPods.nodeName(identity.nextInt(NODES)),
                new UUID(identity.nextLong(), identity.nextLong()).toString(),
                ReplicaSetPods.address(200, identity.nextInt(22_500)),
                HexFormat.of().formatHex(container),
                KubernetesTime.seconds(started));
    }
}

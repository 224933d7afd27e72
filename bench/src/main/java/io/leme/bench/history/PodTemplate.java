package io.leme.bench.history;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.bench.gateway.BenchNamespace;
import io.leme.testbed.body.BodyTemplate;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.OutgoingRequest;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;

/// The stored values of the pods of one ReplicaSet. They are copies of a pod that the gateway has
/// created and its kubelet has reported, with its defaults and managed fields.
final class PodTemplate {
    private static final int POD_BYTES = 2_500;
    private static final int NODES = 100;
    private static final String UID = BodyTemplate.placeholder('u', 36);

    /// Valid values, which are placeholders once the pod is stored.
    private static final String CONTAINER_ID = "c".repeat(64);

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

    private final String namespace;
    private final ReplicaSetPods names;
    private final BodyTemplate value;

    private PodTemplate(String namespace, ReplicaSetPods names, String stored) {
        this.namespace = namespace;
        this.names = names;
        this.value =
                BodyTemplate.json(
                        stored,
                        List.of(
                                names.name(0),
                                ReplicaSetPods.nodeName(0),
                                UID,
                                ADDRESS,
                                CONTAINER_ID,
                                TIME));
    }

    /// Creates the ReplicaSet, and leaves no pod.
    static PodTemplate create(HttpConnections api, BenchNamespace namespace, int deployment)
            throws IOException, InterruptedException {
        ReplicaSetPods pods = namespace.createReplicaSet(deployment, POD_BYTES);
        String path = namespace.pods() + "/" + pods.name(0);
        api.call(OutgoingRequest.post(namespace.pods(), new String(pods.json(0, 0), US_ASCII)))
                .await(201);
        String reported =
                api.call(
                                OutgoingRequest.patch(
                                        path + "/status",
                                        ReplicaSetPods.STRATEGIC_MERGE_PATCH,
                                        STATUS))
                        .await(200);
        api.call(OutgoingRequest.delete(path + "?gracePeriodSeconds=0")).await(200);

        JsonNode pod = new ObjectMapper().readTree(reported);
        pod.withObjectProperty("metadata").put("uid", UID).remove("resourceVersion");
        return new PodTemplate(namespace.name(), pods, pod.toString());
    }

    String namespace() {
        return namespace;
    }

    /// @param pod a number below 14 million
    String name(long pod) {
        return names.name(pod);
    }

    /// The pod after a start of its container, which has a new id each time.
    byte[] value(long pod, Instant started, RandomGenerator random) {
        var identity = new SplittableRandom(pod * 31 + names.deployment().hashCode());
        byte[] container = new byte[CONTAINER_ID.length() / 2];
        random.nextBytes(container);
        return value.fill(
                name(pod),
                ReplicaSetPods.nodeName(identity.nextInt(NODES)),
                new UUID(identity.nextLong(), identity.nextLong()).toString(),
                "10.200." + identity.nextInt(100, 250) + "." + identity.nextInt(100, 250),
                HexFormat.of().formatHex(container),
                started.truncatedTo(ChronoUnit.SECONDS).toString());
    }
}

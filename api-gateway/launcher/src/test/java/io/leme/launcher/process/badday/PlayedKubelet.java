package io.leme.launcher.process.badday;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.view.ConditionStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/// Plays the kubelet of one node through the API.
final class PlayedKubelet {
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(20);
    private static final String NOT_READY_TAINT = "node.kubernetes.io/not-ready";
    private static final String UNREACHABLE_TAINT = "node.kubernetes.io/unreachable";

    enum State {
        READY,
        NOT_READY,
        SILENT,

        /// Back after a silence, and not ready until the control plane has noticed.
        STARTING,

        /// Ready, but leaves its pods alone until the taints are gone. Their replacements would
        /// otherwise race with that.
        RESUMING
    }

    final String name;

    private final StoryObjects objects;
    private final InstantSource clock;
    private State state = State.SILENT;
    private Instant renewed = Instant.EPOCH;

    PlayedKubelet(String name, StoryObjects objects, InstantSource clock) {
        this.name = name;
        this.objects = objects;
        this.clock = clock;
    }

    State state() {
        return state;
    }

    void become(State next) {
        state = next;
    }

    void register() {
        objects.createClusterScoped(
                ApiKind.NODE,
                name,
                """
                metadata:
                  labels: {kubernetes.io/hostname: %s, topology.kubernetes.io/zone: %s}
                  annotations: {volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
                status:
                  capacity: {cpu: '1000', memory: 4Ti, pods: '110'}
                  conditions: [%s]
                """
                        .formatted(name, objects.namespace, nodeCondition(true)));
        objects.api.createIfAbsent(ApiKind.LEASE, lease());
        state = State.RESUMING;
        renewed = clock.instant();
    }

    boolean isRenewalDue() {
        return state != State.SILENT && clock.instant().isAfter(renewed.plus(RENEWAL_INTERVAL));
    }

    void renewLease() {
        renewed = clock.instant();
        ObjectNode lease = lease();
        objects.merge(new KubeObject(ApiKind.LEASE, lease), "", lease.toString());
    }

    private ObjectNode lease() {
        return StoryObjects.object(
                ApiKind.LEASE,
                "kube-node-lease",
                name,
                "spec: {renewTime: '%s'}".formatted(now().replace("Z", ".000000Z")));
    }

    void sync() {
        KubeObject node = objects.find(ApiKind.NODE, name).orElse(null);
        if (node == null || state == State.SILENT) {
            return;
        }
        if (state == State.READY && node.asNode().ready().is(ConditionStatus.UNKNOWN)) {
            throw new AssertionError(name + " was taken for silent; is the machine overloaded?");
        }
        List<String> taints = node.asNode().taints().findValuesAsText("key");
        boolean unreachable = taints.contains(UNREACHABLE_TAINT);
        if (state == State.STARTING && !unreachable) {
            state = State.RESUMING;
        }
        if (state == State.RESUMING
                && node.asNode().ready().isTrue()
                && !unreachable
                && !taints.contains(NOT_READY_TAINT)) {
            state = State.READY;
        }
        boolean ready = state == State.READY || state == State.RESUMING;
        if (!node.asNode().ready().is(ready ? ConditionStatus.TRUE : ConditionStatus.FALSE)) {
            objects.merge(
                    node, "status", "status: {conditions: [%s]}".formatted(nodeCondition(ready)));
        } else if (state == State.READY || state == State.NOT_READY) {
            syncPods(node);
        }
    }

    /// Reports that the containers of a pod have ended.
    static void end(StoryObjects objects, KubeObject pod, String phase) {
        objects.api.patch(
                pod,
                "status",
                StoryObjects.yaml(
                        "status: {phase: %s, conditions: [{type: Ready, status: 'False'}]}"
                                .formatted(phase)));
    }

    private void syncPods(KubeObject node) {
        List<KubeObject> pods =
                objects.of(ApiKind.POD).filter(pod -> pod.asPod().nodeName().equals(name)).toList();
        List<String> inUse =
                pods.stream()
                        .filter(pod -> !pod.asPod().isTerminal())
                        .flatMap(this::volumesOf)
                        .distinct()
                        .sorted()
                        .toList();
        if (!inUse.equals(TextList.of(node.status().path("volumesInUse")))) {
            objects.merge(node, "status", "status: {volumesInUse: %s}".formatted(inUse));
        }
        List<String> attached = node.status().path("volumesAttached").findValuesAsText("name");
        for (KubeObject pod : pods) {
            if (pod.isTerminating()) {
                stop(pod);
            } else if (!pod.asPod().isTerminal()
                    && !pod.asPod().isReady()
                    && volumesOf(pod).allMatch(attached::contains)) {
                objects.merge(
                        pod,
                        "status",
                        """
                        metadata: {resourceVersion: '%d'}
                        status:
                          phase: Running
                          conditions: [{type: Ready, status: 'True', lastTransitionTime: '%s'}]
                        """
                                .formatted(pod.resourceVersion(), now()));
            }
        }
    }

    private void stop(KubeObject pod) {
        if (!pod.asPod().isTerminal()) {
            ObjectNode status = pod.copyOfStatus().put("phase", "Failed");
            status.putArray("conditions");
            objects.api.updateStatus(pod, status);
        } else if (pod.metadata().path("deletionGracePeriodSeconds").asInt() > 0) {
            objects.api.deleteNow(pod);
        }
    }

    private Stream<String> volumesOf(KubeObject pod) {
        return pod.asPod()
                .claimNames()
                .map(claim ->
                        objects.find(ApiKind.VOLUME_CLAIM, claim)
                                .map(found -> found.asClaim().volumeName())
                                .orElse(""))
                .map(volume -> "kubernetes.io/csi/" + PlayedCsiDriver.NAME + "^" + volume);
    }

    private String nodeCondition(boolean ready) {
        return "{type: Ready, status: '%s', lastHeartbeatTime: '%s', lastTransitionTime: '%2$s'}"
                .formatted(ready ? "True" : "False", now());
    }

    private String now() {
        return KubernetesTime.seconds(clock.instant());
    }
}

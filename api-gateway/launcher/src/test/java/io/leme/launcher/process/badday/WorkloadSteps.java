package io.leme.launcher.process.badday;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;

/// The steps that create and change workloads and disturb their pods.
///
/// @param created the workloads of earlier rounds, as they were sent
record WorkloadSteps(StoryObjects objects, StepChoice choice, List<KubeObject> created) {
    private static final List<ApiKind> KINDS =
            List.of(
                    ApiKind.DEPLOYMENT,
                    ApiKind.STATEFUL_SET,
                    ApiKind.DAEMON_SET,
                    ApiKind.JOB,
                    ApiKind.POD);

    void offerCreations(int weight) {
        KINDS.forEach(kind -> choice.offer(weight, "create " + kind.kind(), () -> create(kind)));
    }

    void offer(RoundKind round) {
        offerCreations(1);
        choice.offer(
                8,
                "scale",
                objects.staying(ApiKind.DEPLOYMENT, ApiKind.STATEFUL_SET),
                each ->
                        objects.merge(
                                each,
                                "",
                                "spec: {replicas: %s}"
                                        .formatted(choice.pick("to", "0", "1", "2", "3"))));
        choice.offer(
                5,
                "roll out",
                objects.staying(ApiKind.DEPLOYMENT, ApiKind.STATEFUL_SET, ApiKind.DAEMON_SET),
                each ->
                        objects.merge(
                                each,
                                "",
                                "spec: {template: {spec: {containers: [{name: c, image: v%d}]}}}"
                                        .formatted(objects.round())));
        choice.offer(
                3,
                "change retention",
                objects.staying(ApiKind.STATEFUL_SET),
                each -> objects.merge(each, "", "spec: {%s}".formatted(retention())));
        for (KubeObject old : created) {
            if (objects.find(old.kind(), old.name()).isEmpty()) {
                choice.offer(
                        5,
                        "create again " + old.name(),
                        () -> objects.api.create(old.kind(), old.copy()));
            }
        }
        choice.offer(
                2,
                "add a budget for",
                objects.staying(ApiKind.DEPLOYMENT, ApiKind.STATEFUL_SET),
                each ->
                        objects.create(
                                ApiKind.DISRUPTION_BUDGET,
                                "budget" + objects.round(),
                                "spec: {minAvailable: %s, selector: %s}"
                                        .formatted(
                                                choice.pick("min", "1", "2"),
                                                each.spec().path("selector"))));
        offerPodSteps(round);
    }

    private void offerPodSteps(RoundKind round) {
        // A Job replaces a pod only after a backoff.
        boolean slow = round == RoundKind.MEDIUM || round == RoundKind.LONG;
        List<KubeObject> pods =
                objects.of(ApiKind.POD).filter(pod -> slow || !isOfJob(pod)).toList();
        List<KubeObject> staying = pods.stream().filter(pod -> !pod.isTerminating()).toList();
        choice.offer(4, "delete pod", staying.stream(), objects.api::delete);
        choice.offer(4, "force out", pods.stream(), objects.api::deleteNow);
        choice.offer(4, "evict", staying.stream(), this::evict);
        choice.offer(
                4,
                "fail",
                staying.stream().filter(pod -> pod.asPod().isReady()),
                pod -> PlayedKubelet.end(objects, pod, "Failed"));
        choice.offer(
                12,
                "succeed",
                objects.staying(ApiKind.POD).filter(pod -> isOfJob(pod) && pod.asPod().isReady()),
                pod -> PlayedKubelet.end(objects, pod, "Succeeded"));
        // A StatefulSet would fail to create a pod of the same name, with a growing backoff.
        choice.offer(
                2,
                "remove the label of",
                staying.stream()
                        .filter(pod ->
                                pod.controller()
                                        .filter(owner ->
                                                owner.is(ApiKind.REPLICA_SET)
                                                        || owner.is(ApiKind.DAEMON_SET))
                                        .isPresent()),
                pod -> objects.merge(pod, "", "metadata: {labels: {app: null}}"));
        if (slow) {
            choice.offer(
                    20,
                    "suspend or resume",
                    objects.staying(ApiKind.JOB),
                    job ->
                            objects.merge(
                                    job,
                                    "",
                                    "spec: {suspend: %s}"
                                            .formatted(!job.spec().path("suspend").asBoolean())));
        }
    }

    private static boolean isOfJob(KubeObject pod) {
        return pod.controller().filter(owner -> owner.is(ApiKind.JOB)).isPresent();
    }

    private void evict(KubeObject pod) {
        ObjectNode eviction =
                ApiKind.v1("policy", "Eviction", "").newObject(pod.namespace(), pod.name());
        try {
            objects.api.send(new ApiRequest.Post(ApiKind.POD, pod.key(), "eviction", eviction));
        } catch (ApiException refusal) {
            // Its budget is used up, or it has two.
            assertThat(refusal.status().code()).as(refusal.status().message()).isIn(429, 500);
        }
    }

    private void create(ApiKind kind) {
        String name = kind.resource().substring(0, 3) + objects.round();
        ObjectNode pod = pod(kind, name);
        ObjectNode object =
                StoryObjects.object(
                        kind,
                        objects.namespace,
                        name,
                        kind.equals(ApiKind.POD)
                                ? pod.toString()
                                : "spec: {template: %s, %s}"
                                        .formatted(pod, specFields(kind, name)));
        created.add(new KubeObject(kind, object.deepCopy()));
        objects.api.create(kind, object);
    }

    private String specFields(ApiKind kind, String name) {
        String selector = "selector: {matchLabels: {app: %s}}, ".formatted(name);
        return switch (kind.kind()) {
            case "Deployment" ->
                    selector
                            + "replicas: %s, revisionHistoryLimit: %s, strategy: {type: %s}"
                                    .formatted(
                                            choice.pick("replicas", "1", "2"),
                                            choice.pick("history", "0", "1"),
                                            choice.pick("strategy", "Recreate", "RollingUpdate"));
            case "StatefulSet" ->
                    selector
                            + """
                            replicas: %s, podManagementPolicy: %s, %s,
                             volumeClaimTemplates: [{metadata: {name: data}, spec: %s}]
                            """
                                    .formatted(
                                            choice.pick("replicas", "1", "2"),
                                            choice.pick("policy", "OrderedReady", "Parallel"),
                                            retention(),
                                            provisionedClaim());
            // Which node it would update first is not defined.
            case "DaemonSet" -> selector + "updateStrategy: {rollingUpdate: {maxUnavailable: 2}}";
            default ->
                    """
                    completions: %s, parallelism: %s, backoffLimit: %s, completionMode: %s,
                     ttlSecondsAfterFinished: %s, podReplacementPolicy: %s
                    """
                            .formatted(
                                    choice.pick("completions", "1", "2"),
                                    choice.pick("parallelism", "1", "2"),
                                    choice.pick("retries", "0", "1"),
                                    choice.pick("mode", "Indexed", "NonIndexed"),
                                    choice.pick("ttl", "0", "null"),
                                    choice.pick("replace", "Failed", "TerminatingOrFailed"));
        };
    }

    /// The preference for a node outweighs all other scores, so the scheduler never breaks a tie.
    private ObjectNode pod(ApiKind kind, String name) {
        return StoryObjects.yaml(
                """
                metadata: {labels: {app: %s}}
                spec:
                  containers: [{name: c, image: v0}]
                  automountServiceAccountToken: false
                  restartPolicy: %s
                  nodeSelector: {topology.kubernetes.io/zone: %s}
                  affinity:
                    nodeAffinity:
                      preferredDuringSchedulingIgnoredDuringExecution:
                      - weight: 100
                        preference:
                          matchExpressions:
                          - {key: kubernetes.io/hostname, operator: In, values: [%s-%s]}
                  tolerations: [%s, %s]
                  volumes: [%s]
                """
                        .formatted(
                                name,
                                kind.equals(ApiKind.JOB) ? "Never" : "Always",
                                objects.namespace,
                                objects.namespace,
                                choice.pick("prefers", "a", "b"),
                                toleration("unreachable"),
                                toleration("not-ready"),
                                volume(kind, name)));
    }

    private String toleration(String taint) {
        return "{key: node.kubernetes.io/%s, operator: Exists, effect: NoExecute, ".formatted(taint)
                + "tolerationSeconds: %s}".formatted(choice.pick(taint, "10", "10", "90000"));
    }

    private String volume(ApiKind kind, String name) {
        boolean ownClaims = kind.equals(ApiKind.DAEMON_SET) || kind.equals(ApiKind.STATEFUL_SET);
        String type =
                ownClaims
                        ? choice.pick("volume", "none", "none", "ephemeral")
                        : choice.pick("volume", "none", "ephemeral", "claim");
        return switch (type) {
            case "ephemeral" ->
                    "{name: tmp, ephemeral: {volumeClaimTemplate: {spec: %s}}}"
                            .formatted(provisionedClaim());
            case "claim" -> {
                new VolumeSteps(objects, choice).createClaim(name);
                yield "{name: data, persistentVolumeClaim: {claimName: %s}}".formatted(name);
            }
            default -> "";
        };
    }

    private String provisionedClaim() {
        return VolumeSteps.claimSpec(
                choice.pick("class", PlayedCsiDriver.EAGER, PlayedCsiDriver.LAZY));
    }

    private String retention() {
        return "persistentVolumeClaimRetentionPolicy: {whenDeleted: %s, whenScaled: %s}"
                .formatted(
                        choice.pick("whenDeleted", "Delete", "Retain"),
                        choice.pick("whenScaled", "Delete", "Retain"));
    }
}

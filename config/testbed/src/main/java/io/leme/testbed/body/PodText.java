package io.leme.testbed.body;

import io.leme.machinery.meta.KubernetesTime;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The JSON of the pods of one ReplicaSet, with placeholders for what differs between them.
///
/// The sizes are those of compact JSON in the store, with the managed fields and the status.
final class PodText {
    static final String SUFFIX = BodyTemplate.placeholder('s', 5);
    static final String NODE = BodyTemplate.placeholder('n', 11);
    static final String POD_IP = BodyTemplate.placeholder('p', 14);
    static final String HOST_IP = BodyTemplate.placeholder('h', 14);
    static final String TIER = BodyTemplate.placeholder('t', 2);
    static final String NUMBER = BodyTemplate.placeholder('c', 12);
    static final int MAX_CONTAINERS = 4;
    static final int CONTAINER_ID_LENGTH = 64;

    /// A plain pod has one container and no probes, volumes or token, and its status is short.
    static final int PLAIN_POD_BYTES = 2_500;

    /// A pod without a service account token: the server would add its volume when the pod is
    /// created, and a later update with this body would then change an immutable field.
    static final String WEB =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"web-7d4b9c6f5d-%s","labels":{\
            "app":"web","pod-template-hash":"7d4b9c6f5d","tier":"tier-%s"},"annotations":{\
            "example.com/generation":"%s"}},"spec":{"nodeName":"%s","serviceAccountName":"default",\
            "automountServiceAccountToken":false,"containers":[{"name":"web","image":\
            "registry.example.com/team/web:1.27.3","ports":[{"name":"http","containerPort":8080},\
            {"name":"metrics","containerPort":9090}],"env":[{"name":"LOG_LEVEL","value":"info"},\
            {"name":"POD_NAME","valueFrom":{"fieldRef":{"fieldPath":"metadata.name"}}}],\
            "resources":{"requests":{"cpu":"100m","memory":"128Mi"},"limits":{"memory":"256Mi"}},\
            "livenessProbe":{"httpGet":{"path":"/live","port":"http"}},"readinessProbe":{\
            "httpGet":{"path":"/ready","port":"http"}}},{"name":"proxy","image":\
            "registry.example.com/team/proxy:2.1.0","args":["--upstream","127.0.0.1:8080"]}],\
            "tolerations":[{"key":"node.kubernetes.io/not-ready","operator":"Exists",\
            "effect":"NoExecute","tolerationSeconds":300}]}}\
            """
                    .formatted(SUFFIX, TIER, NUMBER, NODE);

    private static final int POD_BYTES = 4_400;
    private static final int CONTAINER_BYTES = 1_850;
    private static final int VARIABLE_BYTES = 140;
    private static final int POD_BYTES_FOR_EACH_CONTAINER = 7_000;
    private static final List<String> CONTAINERS = List.of("app", "proxy", "logs", "metrics");
    private static final List<String> CONDITIONS =
            List.of(
                    "Ready",
                    "PodScheduled",
                    "Initialized",
                    "ContainersReady",
                    "PodReadyToStartContainers");

    private final RandomText random;
    private final String deployment;
    private final String hash;

    private final boolean plain;
    private final int variables;
    private final List<String> images;
    private final String started = KubernetesTime.seconds(Instant.now());

    PodText(int number, int storedBytes) {
        this.random = new RandomText(number);
        this.deployment = random.word() + "-" + number;
        this.hash = random.generatedName(10);

        this.plain = storedBytes < POD_BYTES_FOR_EACH_CONTAINER;
        int containers = Math.clamp(storedBytes / POD_BYTES_FOR_EACH_CONTAINER, 1, MAX_CONTAINERS);
        int fixedBytes = plain ? PLAIN_POD_BYTES : POD_BYTES + containers * CONTAINER_BYTES;
        this.variables = Math.max(0, storedBytes - fixedBytes) / VARIABLE_BYTES;
        this.images =
                IntStream.range(0, containers)
                        .mapToObj(_ ->
                                "registry.example.com/" + random.word() + ":" + random.version())
                        .toList();
    }

    static String containerId(int container) {
        return BodyTemplate.placeholder((char) ('A' + container), CONTAINER_ID_LENGTH);
    }

    String deployment() {
        return deployment;
    }

    String replicaSet() {
        return deployment + "-" + hash;
    }

    /// The owner, without the template of its pods, which no load reads.
    String replicaSetObject() {
        return """
        {"apiVersion":"apps/v1","kind":"ReplicaSet","metadata":{"name":"%1$s"},"spec":{"selector":\
        {"matchLabels":{"app":"%2$s"}},"template":{"metadata":{"labels":{"app":"%2$s"}},"spec":{\
        "containers":[{"name":"app","image":"%3$s"}]}}}}\
        """
                .formatted(replicaSet(), deployment, images.getFirst());
    }

    String pod(String ownerUid) {
        return """
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%1$s-%2$s","generateName":"%1$s-",\
        "labels":{"app":"%3$s","pod-template-hash":"%4$s"},"ownerReferences":[{"apiVersion":\
        "apps/v1","kind":"ReplicaSet","name":"%1$s","uid":"%5$s","controller":true,\
        "blockOwnerDeletion":true}]},"spec":{"nodeName":"%6$s",%7$s,"containers":[%8$s],\
        "restartPolicy":"Always","terminationGracePeriodSeconds":30,"dnsPolicy":"ClusterFirst",\
        "securityContext":{},"schedulerName":"default-scheduler"}}\
        """
                .formatted(
                        replicaSet(),
                        SUFFIX,
                        deployment,
                        hash,
                        ownerUid,
                        NODE,
                        plain ? "\"automountServiceAccountToken\":false" : volumes(),
                        join(images.size(), this::container));
    }

    private String volumes() {
        return """
        "volumes":[{"name":"config","configMap":{"name":"%1$s","defaultMode":420}},\
        {"name":"keys","secret":{"secretName":"%1$s","defaultMode":420}}]\
        """
                .formatted(deployment);
    }

    private String container(int number) {
        int count = (variables + number) / images.size();
        return """
        {"name":"%s","image":"%s","env":[%s],%s"terminationMessagePath":"/dev/termination-log",\
        "terminationMessagePolicy":"File","imagePullPolicy":"IfNotPresent"}\
        """
                .formatted(
                        CONTAINERS.get(number),
                        images.get(number),
                        join(count, this::variable),
                        plain ? "" : resourcesAndProbes(8080 + number));
    }

    private String variable(int number) {
        return "{\"name\":\"%s\",\"value\":\"%s\"}"
                .formatted(random.variable(number), random.value());
    }

    private static String resourcesAndProbes(int port) {
        return """
        "ports":[{"containerPort":%1$s,"protocol":"TCP"}],"resources":{"limits":{"memory":"256Mi"},\
        "requests":{"cpu":"100m","memory":"128Mi"}},"volumeMounts":[{"name":"config",\
        "mountPath":"/etc/config"},{"name":"keys","readOnly":true,"mountPath":"/etc/keys"}],\
        "livenessProbe":{"httpGet":{"path":"/live","port":%1$s,"scheme":"HTTP"},%2$s},\
        "readinessProbe":{"httpGet":{"path":"/ready","port":%1$s,"scheme":"HTTP"},%2$s},\
        """
                .formatted(
                        port,
                        "\"timeoutSeconds\":1,\"periodSeconds\":10,\"successThreshold\":1,"
                                + "\"failureThreshold\":3");
    }

    /// The strategic merge patch with which a kubelet reports that the pod runs.
    String runningStatus() {
        if (plain) {
            return "{\"status\":{\"phase\":\"Running\",\"conditions\":[%s]}}"
                    .formatted(condition(0));
        }
        return """
        {"status":{"phase":"Running","conditions":[%1$s],"hostIP":"%2$s","hostIPs":[{"ip":"%2$s"}],\
        "podIP":"%3$s","podIPs":[{"ip":"%3$s"}],"startTime":"%4$s","containerStatuses":[%5$s]}}\
        """
                .formatted(
                        join(CONDITIONS.size(), this::condition),
                        HOST_IP,
                        POD_IP,
                        started,
                        join(images.size(), this::containerStatus));
    }

    private String condition(int number) {
        return "{\"type\":\"%s\",\"status\":\"True\",\"lastTransitionTime\":\"%s\"}"
                .formatted(CONDITIONS.get(number), started);
    }

    private String containerStatus(int number) {
        String image = images.get(number);
        return """
        {"name":"%s","state":{"running":{"startedAt":"%s"}},"lastState":{},"ready":true,\
        "restartCount":0,"image":"%s","imageID":"%s@sha256:%s","containerID":"containerd://%s",\
        "started":true}\
        """
                .formatted(
                        CONTAINERS.get(number),
                        started,
                        image,
                        image.substring(0, image.indexOf(':')),
                        random.hex(64),
                        containerId(number));
    }

    static String join(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
    }
}

package io.leme.testbed.body;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// Creates the JSON bodies of the requests, as clients of Kubernetes send them.
///
/// A pod has the size of one that a deployment creates: about 3 KB in the store, with defaults and
/// managed fields. A config map contains 256 bytes. A lease is the one that a kubelet renews.
public final class RequestBodies {
    /// Precedes the send time in the config maps that are watched.
    public static final String STAMP = "\"sent\":\"";

    static final DateTimeFormatter MICRO_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);
    private static final String FILLER = "x".repeat(230);

    private RequestBodies() {}

    public static byte[] namespace(String name) {
        return bytes(
                """
                {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"%s"}}\
                """
                        .formatted(name));
    }

    /// The account that every pod needs.
    public static byte[] serviceAccount() {
        return bytes(
                """
                {"apiVersion":"v1","kind":"ServiceAccount","metadata":{"name":"default"}}\
                """);
    }

    public static String podName(long number) {
        return "web-7d4b9c6f5d-%06d".formatted(number);
    }

    /// A pod without a service account token: the server would add its volume when the pod is
    /// created, and a later update with this body would then change an immutable field.
    ///
    /// @param generation differs between two writes of the same pod
    public static byte[] pod(long number, long generation) {
        return bytes(
                """
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s","labels":{"app":"web",\
                "pod-template-hash":"7d4b9c6f5d","tier":"tier-%d"},"annotations":{\
                "example.com/generation":"%d"}},"spec":{"nodeName":"node-%d",\
                "serviceAccountName":"default","automountServiceAccountToken":false,\
                "containers":[{\
                "name":"web","image":"registry.example.com/team/web:1.27.3","ports":[{"name":\
                "http","containerPort":8080},{"name":"metrics","containerPort":9090}],"env":[{\
                "name":"LOG_LEVEL","value":"info"},{"name":"POD_NAME","valueFrom":{"fieldRef":\
                {"fieldPath":"metadata.name"}}}],"resources":{"requests":{"cpu":"100m",\
                "memory":"128Mi"},"limits":{"memory":"256Mi"}},"livenessProbe":{"httpGet":{\
                "path":"/live","port":"http"}},"readinessProbe":{"httpGet":{"path":"/ready",\
                "port":"http"}}},{"name":"proxy","image":"registry.example.com/team/proxy:\
                2.1.0","args":["--upstream","127.0.0.1:8080"]}],"tolerations":[{"key":\
                "node.kubernetes.io/not-ready","operator":"Exists","effect":"NoExecute",\
                "tolerationSeconds":300}]}}\
                """
                        .formatted(podName(number), number % 10, generation, number % 100));
    }

    public static String configMapName(long number) {
        return "watched-%06d".formatted(number);
    }

    public static byte[] configMap(long number, long sentNanos) {
        return bytes(
                """
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s"},"data":{%s%d",\
                "filler":"%s"}}\
                """
                        .formatted(configMapName(number), STAMP, sentNanos, FILLER));
    }

    public static String leaseName(long number) {
        return "node-%06d".formatted(number);
    }

    /// @param version resource version of the lease to renew; empty to create it
    public static byte[] lease(long number, String version, Instant now) {
        String condition = version.isEmpty() ? "" : ",\"resourceVersion\":\"" + version + "\"";
        return bytes(
                """
                {"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"%s"%s},\
                "spec":{"holderIdentity":"%s","leaseDurationSeconds":40,"renewTime":\
                "%s"}}\
                """
                        .formatted(
                                leaseName(number),
                                condition,
                                leaseName(number),
                                MICRO_TIME.format(now)));
    }

    private static byte[] bytes(String json) {
        return json.getBytes(StandardCharsets.UTF_8);
    }
}

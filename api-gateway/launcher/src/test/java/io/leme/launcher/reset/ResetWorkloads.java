package io.leme.launcher.reset;

import java.util.List;
import java.util.Random;

/// A small cluster with the usual sorts of objects, and changes to it.
final class ResetWorkloads {
    static final String CORE = "/api/v1/namespaces/shop/";
    static final String APPS = "/apis/apps/v1/namespaces/shop/";
    static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    static final String WIDGETS = "/apis/example.com/v1/namespaces/shop/widgets";

    private static final String POD =
            "{containers: [{name: a, image: a, ports: [{containerPort: 80}]}]}";

    private ResetWorkloads() {}

    static void install(ResetApi api) throws Exception {
        api.create("/api/v1/namespaces", "metadata: {name: shop}");
        api.create(DEFINITIONS, definition("widgets", "Widget"));
        api.create(CORE + "resourcequotas", "{metadata: {name: q}, spec: {hard: {secrets: '2'}}}");
        api.awaitIdle();
        api.create(WIDGETS, "{apiVersion: example.com/v1, kind: Widget, metadata: {name: w}}");
        api.create(CORE + "secrets", "{metadata: {name: key}, stringData: {a: b}}");
        api.create(CORE + "services", service("web", 30080));
        api.create(APPS + "deployments", workload("web", "replicas: 3"));
        api.create(APPS + "daemonsets", workload("agent", "minReadySeconds: 0"));
        api.create(
                APPS + "statefulsets",
                workload(
                        "db",
                        "volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes:"
                                + " [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]"));
        api.create(
                CORE + "pods",
                "{metadata: {name: waits}, spec: {nodeSelector: {disk: ssd},"
                        + " containers: [{name: a, image: a}]}}");
    }

    /// Makes one change, which the API may refuse.
    static void change(ResetApi api, List<String> saved, Random random) throws Exception {
        String name = "new-" + random.nextInt(3);
        String node = "/api/v1/nodes/node-" + (1 + random.nextInt(3));
        String labels = "{'labels': {'v': '%s'}}".formatted(name);
        String object = saved.get(random.nextInt(saved.size()));
        var _ =
                switch (random.nextInt(16)) {
                    case 0, 1, 2 -> api.send("DELETE", object, "");
                    case 3 -> api.send("DELETE", object, "propagationPolicy: Foreground");
                    case 4 ->
                            api.patch(
                                    object,
                                    "{'metadata': {'labels': null, 'finalizers': ['a.io/keep']}}");
                    case 5 ->
                            api.patch(
                                    APPS + "deployments/web",
                                    "{'spec': {'replicas': %d}}".formatted(random.nextInt(8)));
                    case 6 ->
                            api.patch(
                                    APPS + "deployments/web",
                                    "{'spec': {'template': {'metadata': %s}}}".formatted(labels));
                    case 7 -> api.send("POST", APPS + "deployments", workload(name, "replicas: 2"));
                    case 8 -> api.send("POST", CORE + "services", service(name, 30081));
                    case 9 -> api.send("POST", DEFINITIONS, definition("gadgets", "Gadget"));
                    case 10 -> api.send("DELETE", DEFINITIONS + "/widgets.example.com", "");
                    case 11 -> api.send("DELETE", "/api/v1/namespaces/shop", "");
                    case 12 -> api.patch(node, "{'metadata': {'labels': {'disk': 'ssd'}}}");
                    case 13 ->
                            api.patch(
                                    node,
                                    "{'spec': {'taints': [{'key': 'a', 'effect': 'NoExecute'}]}}");
                    case 14 -> api.send("DELETE", node, "");
                    default ->
                            api.send(
                                    "POST",
                                    "/api/v1/namespaces",
                                    "metadata: {name: %s}".formatted(name));
                };
    }

    static String definition(String plural, String kind) {
        return """
        metadata: {name: %1$s.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {plural: %1$s, kind: %2$s}
          versions:
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
        """
                .formatted(plural, kind);
    }

    static String service(String name, int nodePort) {
        return """
        metadata: {name: %1$s}
        spec: {type: NodePort, selector: {app: %1$s}, ports: [{port: 80, nodePort: %2$d}]}
        """
                .formatted(name, nodePort);
    }

    private static String workload(String name, String more) {
        return """
        metadata: {name: %1$s}
        spec:
          %2$s
          selector: {matchLabels: {app: %1$s}}
          template: {metadata: {labels: {app: %1$s}}, spec: %3$s}
        """
                .formatted(name, more, POD);
    }
}

package io.leme.launcher.cli;

import static io.leme.launcher.cli.WarmUpClient.JSON;
import static io.leme.launcher.cli.WarmUpClient.NAMESPACE;
import static io.leme.launcher.cli.WarmUpClient.PROTOBUF;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.pki.CertificateProfile;
import java.io.IOException;
import java.time.Duration;

/// Creates and deletes Deployments, and sends a kubelet's requests for their pods.
final class WarmUpRollouts {
    static final CertificateProfile KUBELET =
            CertificateProfile.client("system:node:node-1", "system:nodes");

    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    private static final String ON_NODE = "pods?fieldSelector=spec.nodeName%3Dnode-1";
    private static final Duration POLL = Duration.ofMillis(200);

    /// Divides the number of pods, because each causes more requests than in [WarmUpPods].
    private static final int POD_COST = 3;

    private static final String NODE =
            """
            {"apiVersion":"v1","kind":"Node","metadata":{"name":"node-%d"},
             "status":{"allocatable":{"pods":"1000","cpu":"4","memory":"8Gi"},
              "conditions":[{"type":"Ready","status":"True"}]}}
            """;

    private static final String STATUS =
            """
            {"status":{"phase":"%1$s","hostIP":"192.0.2.1","hostIPs":[{"ip":"192.0.2.1"}],
             "$setElementOrder/conditions":[{"type":"Ready"},{"type":"PodScheduled"}],
             "conditions":[{"type":"Ready","status":"%2$s",
              "lastTransitionTime":"2000-01-01T00:00:00Z"}],
             "containerStatuses":[{"name":"web","image":"example.com/web:1.0","imageID":"",
              "ready":false,"restartCount":0,"state":{"running":{}}}]}}
            """;

    private final WarmUpClient admin;
    private final WarmUpClient kubelet;

    WarmUpRollouts(WarmUpClient admin, WarmUpClient kubelet)
            throws IOException, InterruptedException {
        this.admin = admin;
        this.kubelet = kubelet;
        // Creates two nodes, because the scheduler skips scoring if there is only one.
        admin.create("/api/v1/nodes", NODE.formatted(1));
        admin.create("/api/v1/nodes", NODE.formatted(2));
    }

    void round(int pods) throws IOException, InterruptedException {
        int replicas = Math.ceilDiv(pods, POD_COST);
        try (var _ = kubelet.watch("/api/v1/" + ON_NODE + "&watch=true", PROTOBUF);
                var _ = admin.watch(NAMESPACE + "pods?watch=true", JSON)) {
            deploy(replicas);
            awaitScheduled(replicas);
            JsonNode own = kubelet.get(NAMESPACE + ON_NODE).path("items");
            WarmUpClient.inParallel(own.size(), number -> start(own.path(number)));
            admin.send("DELETE", DEPLOYMENTS + "/web", JSON);
            awaitScheduled(0);
        }
    }

    /// The pods tolerate all taints, because the nodes send no heartbeats.
    private void deploy(int replicas) throws IOException, InterruptedException {
        admin.create(
                DEPLOYMENTS,
                """
                {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},
                 "spec":{"replicas":%d,"selector":{"matchLabels":{"app":"web"}},
                  "template":{"metadata":{"labels":{"app":"web"}},
                   "spec":{"terminationGracePeriodSeconds":0,"tolerations":[{"operator":"Exists"}],
                    "containers":[{"name":"web","image":"example.com/web:1.0"}]}}}}
                """
                        .formatted(replicas));
    }

    private void awaitScheduled(int pods) throws IOException, InterruptedException {
        var limit = new WaitLimit(WarmUpClient.TIMEOUT);
        while (admin.get(NAMESPACE + "pods?fieldSelector=spec.nodeName!%3D").path("items").size()
                != pods) {
            if (limit.isOver()) {
                throw new IOException("the number of scheduled pods did not become " + pods);
            }
            Thread.sleep(POLL);
        }
    }

    private void start(JsonNode pod) throws IOException, InterruptedException {
        String name = pod.at("/metadata/name").asText();
        String uid = pod.at("/metadata/uid").asText();
        report(name, STATUS.formatted("Pending", "False"));
        kubelet.create(
                NAMESPACE + "serviceaccounts/default/token",
                """
                {"apiVersion":"authentication.k8s.io/v1","kind":"TokenRequest",
                 "spec":{"expirationSeconds":3607,
                  "boundObjectRef":{"apiVersion":"v1","kind":"Pod","name":"%s","uid":"%s"}}}
                """
                        .formatted(name, uid));
        kubelet.create(
                NAMESPACE + "events",
                """
                {"apiVersion":"v1","kind":"Event","metadata":{"name":"%1$s.%2$s"},
                 "involvedObject":{"kind":"Pod","namespace":"default","name":"%1$s","uid":"%2$s"},
                 "type":"Normal","reason":"Started","count":1,"source":{"component":"kubelet"}}
                """
                        .formatted(name, uid));
        report(name, STATUS.formatted("Running", "True"));
    }

    private void report(String pod, String status) throws IOException, InterruptedException {
        kubelet.send("GET", NAMESPACE + "pods/" + pod, PROTOBUF);
        kubelet.patch(NAMESPACE + "pods/" + pod + "/status", status);
    }
}

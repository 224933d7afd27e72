package io.leme.bench.workloads;

import io.leme.bench.http.HttpConnections;
import io.leme.bench.http.OutgoingRequest;
import java.io.IOException;

/// The requests of test cases that each begin with the same saved cluster.
record ResetCases(HttpConnections connection) {
    static final String NAMESPACE = "case";

    private static final String GROUP = "simulation.leme.io/v1alpha1";
    private static final String OBJECTS = "/api/v1/namespaces/" + NAMESPACE;
    private static final int CONFIG_MAPS = 10;

    void save() throws IOException, InterruptedException {
        control("clustersnapshots", "ClusterSnapshot");
    }

    void reset() throws IOException, InterruptedException {
        control("clusterresets", "ClusterReset");
    }

    /// Creates a namespace with config maps and a Service, and scales the first saved Deployment.
    void change(int replicas) throws IOException, InterruptedException {
        create("/api/v1/namespaces", "{'metadata':{'name':'%s'}}".formatted(NAMESPACE));
        for (int i = 0; i < CONFIG_MAPS; i++) {
            create(OBJECTS + "/configmaps", "{'metadata':{'name':'map-%d'}}".formatted(i));
        }
        create(
                OBJECTS + "/services",
                "{'metadata':{'name':'app'},'spec':{'selector':{'app':'app'},"
                        + "'ports':[{'port':80}]}}");
        connection
                .call(
                        OutgoingRequest.patch(
                                "/apis/apps/v1/namespaces/default/deployments/web-0",
                                "application/merge-patch+json",
                                "{\"spec\":{\"replicas\":%d}}".formatted(replicas)))
                .await(200);
    }

    private void control(String resource, String kind) throws IOException, InterruptedException {
        create(
                "/apis/" + GROUP + "/" + resource,
                "{'apiVersion':'%s','kind':'%s','metadata':{'name':'bench'}}"
                        .formatted(GROUP, kind));
    }

    /// @param object JSON with single quotes
    private void create(String path, String object) throws IOException, InterruptedException {
        connection.call(OutgoingRequest.post(path, object.replace('\'', '"'))).await(201);
    }
}

package io.leme.bench.scale;

import java.util.List;
import java.util.Map;

/// The clients other than kubelets. They connect for one measurement only, because a server closes
/// idle connections, and so that no watch receives the pods that fill the cluster.
///
/// @param controller the ReplicaSet controller
/// @param allPods the scheduler's watch
record ControlPlaneClients(
        ApiConnection admin,
        ApiConnection controller,
        ApiConnection scheduler,
        InformerWatch allPods) {
    static final String PODS = "/api/v1/pods";

    static ControlPlaneClients connect(ClientLoop loop) throws InterruptedException {
        ApiConnection admin = loop.await(() -> loop.connect(Map.of()));
        ApiConnection controller =
                connectAs(loop, "system:serviceaccount:kube-system:replicaset-controller");
        ApiConnection scheduler = connectAs(loop, "system:kube-scheduler");
        String version =
                loop.await(() ->
                                scheduler.list(
                                        ClusterCall.LIST_ALL_PODS,
                                        PODS + "?limit=1",
                                        System.nanoTime()))
                        .version();
        InformerWatch allPods = loop.get(() -> InformerWatch.after(loop, scheduler, PODS, version));
        return new ControlPlaneClients(admin, controller, scheduler, allPods);
    }

    private static ApiConnection connectAs(ClientLoop loop, String user)
            throws InterruptedException {
        return loop.await(() -> loop.connect(Map.of("impersonate-user", user)));
    }

    void disconnect(ClientLoop loop) {
        loop.execute(() -> {
            allPods.stop();
            List.of(admin, controller, scheduler).forEach(ApiConnection::close);
        });
    }
}

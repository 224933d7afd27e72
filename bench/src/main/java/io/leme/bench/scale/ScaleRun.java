package io.leme.bench.scale;

import static io.leme.testbed.http.HttpProtocol.HTTP_2;

import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpConnector;
import io.leme.testbed.http.OutgoingRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Grows a cluster until it has its size or a step fails. Then it checks the pods, and on a server
/// of its own checks them again after a restart.
public final class ScaleRun {

    private static final Duration READY_WITHIN = Duration.ofMinutes(5);

    private final ScalePlan plan;
    private final ApiServer server;
    private final Consumer<String> progress;
    private final List<Findings> steps = new ArrayList<>();
    private final Map<String, Findings> checks = new LinkedHashMap<>();
    private int podBytes;
    private boolean finished;

    public ScaleRun(ScalePlan plan, ApiServer server, Consumer<String> progress) {
        this.plan = plan;
        this.server = server;
        this.progress = progress;
    }

    /// The results so far, also of a run that was interrupted.
    public ScaleReport report() {
        return new ScaleReport(podBytes, List.copyOf(steps), new LinkedHashMap<>(checks), finished);
    }

    /// @throws IOException if the cluster is in use, or the owners of the pods can't be created
    public void run() throws IOException, InterruptedException {
        PodSlots slots = prepare();
        growAndCheck(slots);
        finished = true;
    }

    private void growAndCheck(PodSlots slots) throws IOException, InterruptedException {
        try (var loop = new ClientLoop(server.endpoint(), progress)) {
            int nodes = grow(loop, slots);
            // Without all pods of the last step, it is not known which exist.
            if (slots.nodes() < nodes || reportDeath(steps.getLast())) {
                return;
            }
            Findings quiet = begin("without load");
            audit(loop, quiet, new PodAudit(loop, slots, progress, quiet)::checkAll);
            if (reportDeath(quiet)) {
                return;
            }
        }
        if (server instanceof LocalApiServer own) {
            restart(own, slots);
        }
    }

    private PodSlots prepare() throws IOException, InterruptedException {
        try (HttpConnections admin = new HttpConnector(server.endpoint(), HTTP_2).open(1, 1)) {
            for (String path : List.of(KubeletClient.NODES, ControlPlaneClients.PODS)) {
                if (!admin.call(OutgoingRequest.get(path + "?limit=1"))
                        .json(200)
                        .path("items")
                        .isEmpty()) {
                    throw new IOException(
                            "the server of --kubeconfig must have no nodes and no pods,"
                                    + " because the run fills it and deletes nothing, but "
                                    + path
                                    + " is not empty");
                }
            }
            progress.accept(
                    "creating the objects of %d Deployments".formatted(plan.shape().deployments()));
            List<ClusterDeployment> deployments = ClusterDeployment.createAll(admin, plan.shape());
            podBytes = deployments.getFirst().podBytes(admin);
            return new PodSlots(deployments, plan.shape());
        }
    }

    /// Returns the nodes of the last step that was tried.
    private int grow(ClientLoop loop, PodSlots slots) throws InterruptedException {
        var cluster = new GrowingCluster(loop, plan, server, slots, progress);
        for (int step = 1; ; step++) {
            progress.accept("step %d of %d".formatted(step, plan.steps()));
            Findings found = cluster.step(plan.nodesAt(step));
            steps.add(found);
            progress.accept(Findings.table(List.of(found)).stripTrailing());
            boolean goesOn =
                    found.problems().isEmpty()
                            || (plan.keepGoing() && cluster.hasGrownTo(plan.nodesAt(step)));
            if (step == plan.steps() || !goesOn) {
                return plan.nodesAt(step);
            }
        }
    }

    private void restart(LocalApiServer own, PodSlots slots)
            throws IOException, InterruptedException {
        Findings found = begin("after a restart");
        long stopping = System.nanoTime();
        own.process().close();
        long starting = System.nanoTime();
        found.measure("stop, s", (starting - stopping) / 1e9);
        try {
            own.start();
            try (HttpConnections admin =
                    new HttpConnector(own.awaitReady().endpoint(), HTTP_2).open(1, 1)) {
                admin.awaitStatus(OutgoingRequest.get("/readyz"), READY_WITHIN, 200, 429, 500, 503);
            }
        } catch (IOException e) {
            found.problem(String.valueOf(e.getMessage()));
            return;
        }
        found.measure("start until ready, s", (System.nanoTime() - starting) / 1e9);
        found.measure("start until ready, server CPU s", server.cpuSeconds());
        try (var loop = new ClientLoop(server.endpoint(), progress)) {
            audit(loop, found, new PodAudit(loop, slots, progress, found)::checkCount);
        }
        var _ = reportDeath(found);
    }

    private Findings begin(String title) {
        progress.accept(title);
        var found = new Findings();
        checks.put(title, found);
        return found;
    }

    private interface AuditPart {
        void run() throws InterruptedException;
    }

    private void audit(ClientLoop loop, Findings found, AuditPart part)
            throws InterruptedException {
        try {
            part.run();
        } catch (CallFailure failure) {
            loop.execute(() -> loop.observations().failed(failure));
        }
        found.add(loop.takeObservations());
        found.memory("server", server);
    }

    /// Whether the run's own server has ended.
    private boolean reportDeath(Findings found) {
        if (server instanceof LocalApiServer own && !own.process().isAlive()) {
            found.problem(own.explain("the server has exited"));
            return true;
        }
        return false;
    }
}

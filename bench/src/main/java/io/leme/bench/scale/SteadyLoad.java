package io.leme.bench.scale;

import static io.leme.testbed.body.DeploymentPods.scattered;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.cli.CommandLine;
import io.leme.testbed.body.DeploymentPods;
import io.leme.testbed.body.NodeBodies;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.http.ApiWatch;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// The load of a cluster that keeps its size. Each kind of work starts at a fixed rate, regardless
/// of the responses.
///
/// The ReplicaSet controller and the scheduler connect for one measurement only, because a server
/// closes idle connections, and so that no watch receives the pods that fill the cluster.
final class SteadyLoad implements AutoCloseable {
    static final String SCHEDULER = "system:kube-scheduler";

    /// The longest objective. The work of so many seconds may be unfinished.
    private static final int MAX_BACKLOG_SECONDS = 30;

    private static final byte[] ENDED =
            """
            {"status":{"phase":"Succeeded","conditions":[{"type":"Ready","status":"False",\
            "reason":"PodCompleted"}]}}\
            """
                    .getBytes(UTF_8);

    private final ClusterClient admin;
    private final ClusterClient controller;
    private final ClusterClient scheduler;
    private final ApiWatch allPods;
    private final PodSlots slots;
    private final List<KubeletClient> kubelets;
    private final List<String> watchedObjects;
    private final Set<Integer> busySlots = ConcurrentHashMap.newKeySet();
    private final ExecutorService pacers = Executors.newVirtualThreadPerTaskExecutor();
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();

    private interface Work {
        /// @param index counts from 0
        void run(long index, long dueNanos) throws IOException, InterruptedException;
    }

    private record PacedWork(String what, double perSecond, Work work) {}

    SteadyLoad(ClusterClient admin, PodSlots slots, List<KubeletClient> kubelets)
            throws IOException, InterruptedException {
        this.admin = admin;
        this.controller = admin.as("system:serviceaccount:kube-system:replicaset-controller", "");
        this.scheduler = admin.as(SCHEDULER, "");
        this.allPods = scheduler.watchAllPods();
        this.slots = slots;
        this.kubelets = kubelets;
        this.watchedObjects = slots.watchedObjects();
    }

    void start(CommandLine line, Duration length) {
        int nodes = kubelets.size();
        double rare = perSecond(line, "--list-interval");
        double renewals = nodes * perSecond(line, "--lease-interval");
        double reports = nodes * perSecond(line, "--node-status-interval");
        double replacements = nodes * line.decimal("--turnover") / 1000;
        double changes = watchedObjects.isEmpty() ? 0 : 2 * rare;
        List<PacedWork> all =
                List.of(
                        new PacedWork(
                                "renewals of leases",
                                renewals,
                                (i, due) -> kubelet(i).renewLease(due)),
                        new PacedWork(
                                "reports of nodes",
                                reports,
                                (i, due) -> kubelet(i).reportStatus(due)),
                        new PacedWork("replacements of pods", replacements, this::replacePod),
                        new PacedWork("changes of mounted objects", changes, this::changeMounted),
                        new PacedWork(
                                "lists by node", line.decimal("--node-lists"), this::listByNode),
                        new PacedWork("lists of a namespace", rare, this::listNamespace),
                        new PacedWork("lists of nodes", rare, this::listNodes));
        long begin = System.nanoTime();
        for (PacedWork each : all) {
            double phase = (double) all.indexOf(each) / all.size();
            var _ = pacers.submit(() -> pace(each, begin, length, phase));
        }
    }

    /// @param phase the share of an interval after which the first work is due, from 0 to 1
    /// @return the number of times that the work was due
    private long pace(PacedWork paced, long beginNanos, Duration length, double phase)
            throws InterruptedException {
        var backlog = new Semaphore(1 + (int) (paced.perSecond * MAX_BACKLOG_SECONDS));
        long count = (long) Math.ceil(paced.perSecond * length.toNanos() / 1e9 - phase);
        for (long next = 0; next < count; next++) {
            long index = next;
            long due = beginNanos + (long) ((index + phase) * 1e9 / paced.perSecond);
            Thread.sleep(Duration.ofNanos(due - System.nanoTime()));
            if (backlog.tryAcquire()) {
                workers.execute(() -> {
                    attempt(paced, index, due);
                    backlog.release();
                });
            } else {
                admin.seen().failed(paced.what + ": not started, because too many are unfinished");
            }
        }
        return count;
    }

    private void attempt(PacedWork paced, long index, long dueNanos) {
        try {
            paced.work.run(index, dueNanos);
        } catch (IOException e) {
            admin.seen().failed(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            admin.seen().failed(paced.what + ": " + e);
        } catch (InterruptedException _) {
            admin.seen().failed(paced.what + ": unfinished at the end");
        }
    }

    /// Waits for the calls that are in flight after the end. One that takes longer has missed every
    /// objective, and fails when the load is closed.
    void drain() throws InterruptedException {
        pacers.close();
        workers.shutdown();
        var _ = workers.awaitTermination(MAX_BACKLOG_SECONDS, TimeUnit.SECONDS);
    }

    /// Replaces a pod as a rolling update does: a new pod is created, bound and reported ready, and
    /// then the old one is deleted, reported as ended, and removed by its kubelet.
    private void replacePod(long index, long dueNanos) throws IOException, InterruptedException {
        int slot = scattered(index, slots.size());
        if (!busySlots.add(slot)) {
            throw new IOException("a pod is due for replacement before its last one has ended");
        }
        try {
            int old = slots.replace(slot);
            startPod(slot, dueNanos);
            endPod(slots.deployment(slot), old, kubelets.get(slots.node(slot)));
        } finally {
            busySlots.remove(slot);
        }
    }

    private void startPod(int slot, long dueNanos) throws IOException, InterruptedException {
        DeploymentPods pods = slots.deployment(slot);
        int pod = slots.pod(slot);
        int node = slots.node(slot);
        String name = slots.name(slot);
        KubeletClient kubelet = kubelets.get(node);
        controller.call(
                ClusterCall.CREATE_POD,
                pods.create(pods.owner(pod).unscheduledProtobuf(pod)),
                dueNanos);
        admin.seen().expect(allPods, "ADDED", name, "", dueNanos);
        long start = System.nanoTime();
        byte[] binding = NodeBodies.binding(name, ReplicaSetPods.nodeName(node));
        scheduler.call(
                ClusterCall.BIND_POD,
                OutgoingRequest.protobuf(HttpMethod.POST, pods.path(pod) + "/binding", binding),
                start);
        admin.seen().expect(kubelet.podWatch(), "ADDED", name, "", start);
        report(kubelet, pods.reportRunning(pod, node));
        report(kubelet, pods.patchStatus(pod, ReplicaSetPods.conditionPatch(pod)));
    }

    private void endPod(DeploymentPods pods, int pod, KubeletClient kubelet)
            throws IOException, InterruptedException {
        List<ApiWatch> watches = List.of(allPods, kubelet.podWatch());
        String path = pods.path(pod);
        controller.modify(
                ClusterCall.DELETE_POD, OutgoingRequest.delete(path), System.nanoTime(), watches);
        kubelet.client().call(ClusterCall.GET_POD, OutgoingRequest.get(path), System.nanoTime());
        report(kubelet, pods.patchStatus(pod, ENDED));
        long start = System.nanoTime();
        kubelet.client().call(ClusterCall.DELETE_POD, pods.delete(pod), start);
        watches.forEach(
                each -> admin.seen().expect(each, "DELETED", pods.owner(pod).name(pod), "", start));
    }

    private void report(KubeletClient kubelet, OutgoingRequest status)
            throws IOException, InterruptedException {
        kubelet.client()
                .modify(
                        ClusterCall.PATCH_POD_STATUS,
                        status,
                        System.nanoTime(),
                        List.of(allPods, kubelet.podWatch()));
    }

    /// Changes config maps and secrets in turn.
    private void changeMounted(long index, long dueNanos) throws IOException, InterruptedException {
        String path = watchedObjects.get((int) (index % watchedObjects.size()));
        byte[] patch = ("{\"data\":" + PodSlots.content(dueNanos) + "}").getBytes(UTF_8);
        admin.modify(
                index % 2 == 0 ? ClusterCall.PATCH_CONFIG_MAP : ClusterCall.PATCH_SECRET,
                OutgoingRequest.strategicPatch(path, patch),
                dueNanos,
                kubelets.stream().flatMap(each -> each.watchOf(path)).toList());
    }

    private void listByNode(long index, long dueNanos) throws IOException, InterruptedException {
        String path = PodSlots.podsOf(scattered(index, slots.nodes()));
        list(ClusterCall.LIST_PODS_OF_NODE, path, dueNanos, slots.podsPerNode());
    }

    private void listNamespace(long index, long dueNanos) throws IOException, InterruptedException {
        DeploymentPods some = slots.deployment(scattered(index, slots.size()));
        long pods =
                IntStream.range(0, slots.size())
                        .filter(slot -> slots.deployment(slot).namespace().equals(some.namespace()))
                        .count();
        list(ClusterCall.LIST_PODS_OF_NAMESPACE, some.collection(), dueNanos, pods);
    }

    private void listNodes(long index, long dueNanos) throws IOException, InterruptedException {
        list(ClusterCall.LIST_NODES, KubeletClient.NODES, dueNanos, kubelets.size());
    }

    /// @param least items; there are more while pods are being replaced
    private void list(ClusterCall kind, String path, long dueNanos, long least)
            throws IOException, InterruptedException {
        int items = admin.list(kind, path, dueNanos).names().size();
        if (items < least) {
            throw new IOException(
                    "%s: items are missing: %d of %d in %s"
                            .formatted(kind.label(), items, least, path));
        }
    }

    private KubeletClient kubelet(long index) {
        return kubelets.get(scattered(index, kubelets.size()));
    }

    private static double perSecond(CommandLine line, String interval) {
        return 1e9 / line.seconds(interval).toNanos();
    }

    @Override
    public void close() {
        for (ExecutorService threads : List.of(pacers, workers)) {
            threads.shutdownNow();
            threads.close();
        }
        controller.close();
        scheduler.close();
    }
}

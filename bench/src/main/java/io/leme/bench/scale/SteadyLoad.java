package io.leme.bench.scale;

import static io.leme.testbed.body.DeploymentPods.scattered;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.cli.CommandLine;
import io.leme.testbed.body.DeploymentPods;
import io.leme.testbed.body.NodeBodies;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.http.ApiWatch;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Pace;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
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

    private static final int KINDS_OF_WORK = 7;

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
    private final List<LoadDriver> drivers = new ArrayList<>();
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();

    private volatile long endNanos;

    interface Work {
        /// @param index counts from 0
        void run(long index, long dueNanos) throws IOException, InterruptedException;
    }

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
        endNanos = System.nanoTime() + length.toNanos();
        pace("renewals of leases", renewals, (i, due) -> kubelet(i).renewLease(due));
        pace("reports of nodes", reports, (i, due) -> kubelet(i).reportStatus(due));
        pace("replacements of pods", nodes * line.decimal("--turnover") / 1000, this::replacePod);
        pace("changes of mounts", watchedObjects.isEmpty() ? 0 : 2 * rare, this::changeMounted);
        pace("lists by node", line.decimal("--node-lists"), this::listByNode);
        pace("lists of a namespace", rare, this::listNamespace);
        pace("lists of nodes", rare, this::listNodes);
    }

    /// Each kind of work is shifted by another share of its interval, so that they don't coincide.
    private void pace(String what, double perSecond, Work work) {
        if (perSecond > 0) {
            long shift = (long) (drivers.size() * 1e9 / KINDS_OF_WORK / perSecond);
            Work bounded = withBoundedBacklog(what, perSecond, work);
            FixedCountRun.Sender sender =
                    (_, index, done) -> {
                        long dueNanos = done.dueAt() + shift;
                        workers.execute(() -> attempt(what, bounded, index, dueNanos));
                        done.succeeded();
                    };
            var pace = new Pace.OpenLoop(perSecond, 1);
            drivers.add(LoadDriver.start(new Load.SentBy(1, 1, sender), pace));
        }
    }

    /// Wraps the work, so that it fails instead of starting while too much of it is unfinished.
    static Work withBoundedBacklog(String what, double perSecond, Work work) {
        var room = new Semaphore((int) (1 + perSecond * MAX_BACKLOG_SECONDS));
        return (index, dueNanos) -> {
            if (!room.tryAcquire()) {
                throw new IOException(what + ": not started, because too many are unfinished");
            }
            try {
                work.run(index, dueNanos);
            } finally {
                room.release();
            }
        };
    }

    private void attempt(String what, Work work, long index, long dueNanos) {
        try {
            if (dueNanos - endNanos < 0) {
                Thread.sleep(Duration.ofNanos(dueNanos - System.nanoTime()));
                work.run(index, dueNanos);
            }
        } catch (IOException e) {
            admin.seen().failed(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            admin.seen().failed(what + ": " + e);
        } catch (InterruptedException _) {
            admin.seen().failed(what + ": unfinished at the end");
        }
    }

    /// Waits for the calls that are in flight after the end. One that takes longer has missed every
    /// objective, and fails when the load is closed.
    void drain() throws InterruptedException {
        drivers.forEach(LoadDriver::close);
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
        drivers.forEach(LoadDriver::close);
        workers.shutdownNow();
        workers.close();
        controller.close();
        scheduler.close();
    }
}

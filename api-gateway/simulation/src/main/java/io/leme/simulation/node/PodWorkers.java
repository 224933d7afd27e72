package io.leme.simulation.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.Tolerations;
import io.leme.machinery.view.PodPhase;
import io.leme.machinery.view.PodView;
import io.leme.simulation.config.SimulationSettings;
import io.leme.simulation.node.assumed.AssumedObjects;
import io.leme.simulation.node.pod.PodChecks;
import io.leme.simulation.node.pod.PodEvent;
import io.leme.simulation.node.pod.PodHost;
import io.leme.simulation.node.pod.PodLifecycle;
import io.leme.simulation.node.pod.PodResize;
import io.leme.simulation.node.pod.PodStep;
import io.leme.simulation.node.pod.TrustBundles;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Admits the pods of simulated nodes, writes their statuses, and deletes them once they have
/// stopped.
final class PodWorkers {
    /// By namespace, the bound pods with a container that is yet to start.
    private static final ObjectIndex STARTING =
            ObjectIndex.where(PodWorkers::isStarting, KubeObject::namespace);

    /// By node, the pods that wait for room to grow.
    private static final ObjectIndex RESIZING =
            ObjectIndex.where(
                    pod -> pod.condition(PodResize.PENDING).isTrue(),
                    pod -> pod.asPod().nodeName());

    private static final int WORKERS = 32;

    /// Pods of this priority and above are never evicted.
    private static final int SYSTEM_CRITICAL = 2_000_000_000;

    private static final ObjectIndex FAILED_BY_CONTROLLER =
            ObjectIndex.where(
                    pod -> pod.asPod().is(PodPhase.FAILED) && pod.controller().isPresent(),
                    pod -> pod.controller().orElseThrow().uid());

    private final ControllerContext context;
    private final Duration startDelay;
    private final Informer pods;
    private final Informer nodes;
    private final PodAddresses addresses;
    private final AssumedObjects assumed;
    private final MissingReferences references;
    private final PodChecks checks;
    private final Controller controller;

    /// At most one for each pod that has not ended.
    private final Map<NamespacedName, PodRecord> records = new ConcurrentHashMap<>();

    private PodWorkers(ControllerContext context, SimulationSettings settings) {
        this.context = context;
        this.startDelay = settings.podStartDelay();
        this.pods = context.informer(ApiKind.POD);
        this.nodes = context.informer(ApiKind.NODE);
        this.addresses = new PodAddresses(pods);
        this.assumed = new AssumedObjects(context, settings.strict());
        this.references = new MissingReferences(context, assumed);
        this.checks = new PodChecks(context);
        this.controller = context.controller("kubelet", WORKERS, this::sync);
    }

    static void register(ControllerContext context, SimulationSettings settings) {
        var workers = new PodWorkers(context, settings);
        context.onRestored(workers.pods, workers.records::remove);
        context.listen(workers.pods, workers::onPod);
        context.listen(workers.nodes, workers::onNode);
        workers.references.informers().forEach(each -> context.listen(each, workers::onReference));
    }

    private void sync(NamespacedName key) {
        // The informer has seen what the last sync has written.
        addresses.release(key);
        Optional<KubeObject> found = pods.get(key);
        Optional<SimulatedNode> node =
                found.flatMap(pod -> SimulatedNode.find(nodes, pod.asPod().nodeName()))
                        .filter(SimulatedNode::runsPods);
        if (node.isEmpty()) {
            records.remove(key);
            return;
        }
        ApiClient client = SimulatedNode.client(context, node.get().name());
        KubeObject pod = found.orElseThrow();
        if (!pod.asPod().isTerminal()) {
            pod = advance(pod, node.get(), client);
        }
        if (pod.asPod().isTerminal()) {
            records.remove(key);
            if (pod.metadata().path("deletionGracePeriodSeconds").asLong() > 0) {
                client.deleteNow(pod);
            }
        }
    }

    private KubeObject advance(KubeObject pod, SimulatedNode node, ApiClient client) {
        Instant now = context.now();
        PodRecord record =
                records.compute(
                        pod.key(),
                        (_, known) ->
                                known != null && known.isOf(pod) ? known : new PodRecord(pod, now));
        Optional<PodHost.Refusal> refusal =
                isAdmitted(pod) || pod.isTerminating()
                        ? Optional.empty()
                        : admit(pod, node, record);
        PodStep step =
                refusal.isPresent()
                        ? PodLifecycle.reject(pod, refusal.get(), now)
                        : PodLifecycle.step(pod, new Host(pod, node, client, record, now), now);
        if (pod.asPod().is(PodPhase.PENDING)) {
            step.notices().addAll(assumed.notices(pod));
        }
        if (PodPhase.SUCCEEDED.is(step.status().path("phase")) && !pod.isTerminating()) {
            assumed.beforeSuccess(pod);
        }
        KubeObject written = client.updateStatus(pod, step.status());
        EventRecorder events = context.events(client, "kubelet").onHost(node.name());
        Stream.concat(record.unreported(step.notices()).stream(), step.events().stream())
                .forEach(each ->
                        events.emit(
                                pod, each.fieldPath(), each.type(), each.reason(), each.message()));
        step.next().ifPresent(at -> controller.enqueueAt(pod.key(), at));
        return written;
    }

    /// One pod at a time, so that two pods do not get the same room.
    private synchronized Optional<PodHost.Refusal> admit(
            KubeObject pod, SimulatedNode node, PodRecord record) {
        Optional<PodHost.Refusal> refusal = admission(pod, node).refusal();
        if (refusal.isEmpty()) {
            record.admit();
        }
        return refusal;
    }

    private KubeletAdmission admission(KubeObject pod, SimulatedNode node) {
        List<KubeObject> neighbors = pods.indexed(ObjectIndex.NODE_NAME, node.name());
        neighbors.removeIf(other ->
                other.key().equals(pod.key()) || other.asPod().isTerminal() || !isAdmitted(other));
        return new KubeletAdmission(pod, node.object(), neighbors);
    }

    private boolean isAdmitted(KubeObject pod) {
        PodRecord record = records.get(pod.key());
        return pod.status().has("startTime")
                || (record != null && record.isOf(pod) && record.isAdmitted());
    }

    /// The node and the cluster as one sync of a pod sees them.
    private final class Host implements PodHost {
        private final KubeObject pod;
        private final SimulatedNode node;
        private final ApiClient client;
        private final PodRecord record;
        private final Instant now;

        Host(KubeObject pod, SimulatedNode node, ApiClient client, PodRecord record, Instant now) {
            this.pod = pod;
            this.node = node;
            this.client = client;
            this.record = record;
            this.now = now;
        }

        @Override
        public String hostIp() {
            return node.address();
        }

        @Override
        public String newPodIp() {
            return addresses.reserve(pod.key(), node.object());
        }

        @Override
        public Instant startsAt() {
            return record.acceptedAt(pod).plus(startDelay);
        }

        @Override
        public Instant deletedAt() {
            return record.deletedAt(pod, now);
        }

        @Override
        public Optional<String> mountFailure() {
            return references
                    .mountFailure(pod)
                    .or(() -> checks.mountFailure(pod))
                    .or(this::bundleFailure);
        }

        private Optional<String> bundleFailure() {
            Optional<String> failure =
                    new TrustBundles(client)
                            .mountFailure(pod)
                            .filter(_ -> !references.ignores(pod));
            failure.ifPresent(_ -> controller.enqueueAt(pod.key(), now.plus(TrustBundles.RETRY)));
            return failure;
        }

        @Override
        public Optional<String> environmentFailure(JsonNode container) {
            return references
                    .environmentFailure(pod, container)
                    .or(() -> checks.configFailure(pod, container));
        }

        @Override
        public Optional<String> eviction() {
            return node.evictingPressures().stream()
                    .filter(_ -> pod.spec().path("priority").asInt() < SYSTEM_CRITICAL)
                    .filter(pressure -> !Tolerations.of(pod.spec()).tolerate(pressure.taint()))
                    .map(NodePressure::evictionMessage)
                    .findFirst();
        }

        @Override
        public Optional<Refusal> resizeRefusal() {
            return admission(pod, node).resizeRefusal();
        }

        @Override
        public long failedPredecessors() {
            return record.failedPredecessors(this::failedSiblings);
        }

        private long failedSiblings() {
            Optional<String> index = pod.annotation(PodView.COMPLETION_INDEX);
            return pod.controller().filter(owner -> owner.is(ApiKind.JOB)).stream()
                    .flatMap(job -> pods.indexed(FAILED_BY_CONTROLLER, job.uid()).stream())
                    .filter(other -> other.annotation(PodView.COMPLETION_INDEX).equals(index))
                    .count();
        }
    }

    private static boolean isStarting(KubeObject pod) {
        return pod.asPod().isScheduled()
                && !pod.asPod().isTerminal()
                && (pod.asPod().is(PodPhase.PENDING) || pod.status().findValue("waiting") != null);
    }

    private void onPod(InformerEvent change) {
        String node = change.object().asPod().nodeName();
        if (!node.isEmpty()) {
            controller.enqueue(change.object().key());
            enqueue(RESIZING, node);
        }
    }

    private void onNode(InformerEvent change) {
        if (change.affects(PodWorkers::forPods)) {
            enqueue(ObjectIndex.NODE_NAME, change.object().name());
        }
    }

    /// @param change of a namespace, or of an object that pods in its namespace may refer to
    private void onReference(InformerEvent change) {
        KubeObject object = change.object();
        if (!(change instanceof InformerEvent.Deleted)) {
            enqueue(STARTING, object.namespace().isEmpty() ? object.name() : object.namespace());
        }
    }

    /// The parts of a node that the statuses of its pods depend on; empty if it runs no pods.
    private static Optional<List<Object>> forPods(KubeObject object) {
        return SimulatedNode.of(object)
                .filter(SimulatedNode::runsPods)
                .map(node ->
                        List.of(
                                node.address(),
                                node.evictingPressures(),
                                object.asNode().allocatable()));
    }

    private void enqueue(ObjectIndex index, String value) {
        controller.enqueueAll(pods.indexed(index, value));
    }

    /// A node's state of a pod between two syncs.
    ///
    /// Threads: the one that syncs the pod; any may ask whether it is admitted.
    private static final class PodRecord {
        private final String uid;
        private final Instant firstSeen;
        private Optional<Instant> deletionSeen = Optional.empty();
        private List<PodEvent> reported = List.of();
        private OptionalLong failedPredecessors = OptionalLong.empty();
        private volatile boolean admitted;

        PodRecord(KubeObject pod, Instant now) {
            this.uid = pod.uid();
            this.firstSeen = now;
        }

        boolean isOf(KubeObject pod) {
            return uid.equals(pod.uid());
        }

        /// Marks the pod as admitted, so that it counts for its neighbors before the informer has
        /// its status.
        void admit() {
            admitted = true;
        }

        boolean isAdmitted() {
            return admitted;
        }

        /// When the node has accepted the pod.
        Instant acceptedAt(KubeObject pod) {
            return pod.asPod()
                    .startTime()
                    .map(stored -> refine(stored, firstSeen))
                    .orElse(firstSeen);
        }

        /// When the deletion of the pod was requested.
        Instant deletedAt(KubeObject pod, Instant now) {
            Instant seen = deletionSeen.orElse(now);
            deletionSeen = Optional.of(seen);
            long grace = pod.metadata().path("deletionGracePeriodSeconds").asLong();
            long end = pod.meta().deletionTimestamp().orElse(now).getEpochSecond();
            return refine(
                    Instant.ofEpochSecond(Math.clamp(end - grace, 0, now.getEpochSecond())), seen);
        }

        /// The exact time of a change. The stored one is rounded down to seconds, so a delay
        /// counted from it could end early. The time at which the node saw the change is used
        /// instead, but at most the end of the stored second, because the node may have been down.
        private static Instant refine(Instant stored, Instant seen) {
            Instant latest = stored.plusSeconds(1);
            return seen.isBefore(latest) ? seen : latest;
        }

        /// Counts only once, so that the stages of a pod stay when other pods fail or are deleted.
        long failedPredecessors(LongSupplier count) {
            failedPredecessors = OptionalLong.of(failedPredecessors.orElseGet(count));
            return failedPredecessors.getAsLong();
        }

        /// Returns the notices that the last sync did not have, and remembers all for the next.
        List<PodEvent> unreported(List<PodEvent> notices) {
            List<PodEvent> fresh =
                    notices.stream().filter(each -> !reported.contains(each)).toList();
            reported = List.copyOf(notices);
            return fresh;
        }
    }
}

package io.leme.controllers.replicaset;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.owner.Deadlines;
import io.leme.controllers.owner.Ownership;
import io.leme.controllers.owner.PodControl;
import io.leme.controllers.owner.ScaleDownOrder;
import io.leme.controllers.owner.SlowStart;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.workqueue.ParallelRequests;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Creates and deletes the pods of ReplicaSets and ReplicationControllers, and writes their status.
public final class ReplicaSetController extends ObjectController {
    private static final int WORKERS = 5;

    /// Bounds the creations or deletions of a sync, so that a large set follows a change of its
    /// spec and reports its progress.
    private static final int MAX_REQUESTS_PER_SYNC = 500;

    /// Pods that their node rejects are replaced without end. Kubernetes is slowed to this rate by
    /// the limit of its client; here nothing else would keep them from filling the store.
    private static final int MAX_FAILED_PODS_PER_SECOND = 20;

    private final Informer pods;
    private final Ownership ownership;
    private final PodControl podControl;

    private ReplicaSetController(ControllerContext context, ApiKind kind, String name) {
        super(context, kind, WORKERS, name);
        this.pods = context.informer(ApiKind.POD);
        this.ownership = new Ownership(client, pods);
        this.podControl = new PodControl(client, events);
    }

    public static void register(ControllerContext context) {
        new ReplicaSetController(context, ApiKind.REPLICA_SET, "replicaset-controller").listen();
    }

    public static void registerForReplicationControllers(ControllerContext context) {
        new ReplicaSetController(context, ApiKind.REPLICATION_CONTROLLER, "replication-controller")
                .listen();
    }

    private void listen() {
        context.listen(objects, this::setChanged);
        context.listen(pods, this::podChanged);
    }

    @Override
    protected void sync(KubeObject set) {
        ReplicaPods own = ReplicaPods.claim(ownership, set, set.podSelector());
        int replicas = set.spec().path("replicas").asInt();
        int missing = set.isTerminating() ? 0 : replicas - own.active().size();
        Instant now = context.now();
        if (missing > 0 && own.terminalCreatedThisSecond(now) >= MAX_FAILED_PODS_PER_SECOND) {
            controller.enqueueAt(set.key(), now.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1));
            missing = 0;
        }
        var status = new ReplicaStatus(set, now);
        try {
            if (missing > 0) {
                create(set, Math.min(missing, MAX_REQUESTS_PER_SYNC), own);
            } else if (missing < 0) {
                delete(set, Math.min(-missing, MAX_REQUESTS_PER_SYNC), own);
            }
            if (Math.abs(missing) > MAX_REQUESTS_PER_SYNC) {
                controller.enqueue(set.key());
            }
        } catch (ApiException refused) {
            if (!PodControl.isNamespaceTerminating(refused)) {
                status.failed(missing > 0 ? "FailedCreate" : "FailedDelete", refused);
                report(set, status, own);
                throw refused;
            }
        }
        report(set, status, own);
    }

    private void report(KubeObject set, ReplicaStatus status, ReplicaPods own) {
        status.count(own, new Deadlines(controller, set.key()));
        client.updateStatus(set, status.toJson());
    }

    private void create(KubeObject set, int count, ReplicaPods own) {
        SlowStart.forEach(
                Collections.nCopies(count, set.spec().path("template")),
                template -> own.created(podControl.create(set, PodControl.podFrom(set, template))));
    }

    private void delete(KubeObject set, int count, ReplicaPods own) {
        List<KubeObject> active = own.active();
        ParallelRequests.send(
                ScaleDownOrder.first(
                        count,
                        active,
                        Informer.ignoringUnreadable(() -> relatedPods(set)),
                        context.now()),
                pod -> {
                    podControl.delete(set, pod);
                    own.deleted(pod);
                });
    }

    /// The active pods of all sets with the same controller, such as all pods of a Deployment. As
    /// in Kubernetes, a set without a controller has none.
    private List<KubeObject> relatedPods(KubeObject set) {
        if (set.controller().isEmpty()) {
            return List.of();
        }
        return objects.in(set.namespace()).stream()
                .filter(other -> other.controller().equals(set.controller()))
                .flatMap(other -> pods.controlledBy(other).stream())
                .filter(each -> each.asPod().isActive())
                .toList();
    }

    private void setChanged(InformerEvent change) {
        if (change instanceof InformerEvent.Updated(KubeObject before, KubeObject after)
                && before.generation() == after.generation()) {
            schedule(after);
        } else {
            controller.enqueue(change.object().key());
        }
    }

    private void podChanged(InformerEvent change) {
        if (change instanceof InformerEvent.Updated(KubeObject before, KubeObject after)
                && !Ownership.affectsClaim(change)
                && countsAlike(before, after)) {
            return;
        }
        change.states().forEach(state -> objects.ownerOf(state).ifPresent(this::schedule));
        Ownership.adopters(objects, change).forEach(this::schedule);
    }

    private static boolean countsAlike(KubeObject before, KubeObject after) {
        return before.isTerminating() == after.isTerminating()
                && before.asPod().isTerminal() == after.asPod().isTerminal()
                && readyTime(before).equals(readyTime(after));
    }

    private static Optional<JsonNode> readyTime(KubeObject pod) {
        return pod.asPod().isReady()
                ? Optional.of(pod.asPod().ready().json().path("lastTransitionTime"))
                : Optional.empty();
    }

    private void schedule(KubeObject set) {
        controller.enqueuePaced(set.key(), set.status().path("replicas").asInt());
    }
}

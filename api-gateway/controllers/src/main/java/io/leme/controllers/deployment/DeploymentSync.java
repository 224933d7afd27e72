package io.leme.controllers.deployment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.owner.Deadlines;
import io.leme.controllers.owner.ExpiredObjects;
import io.leme.controllers.owner.PodControl;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.IndependentSteps;
import io.leme.machinery.workqueue.ParallelRequests;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One sync of a Deployment: takes one step with its ReplicaSets, and writes its status. The
/// changes of the ReplicaSets cause the sync for the next step.
final class DeploymentSync {
    private static final String CREATION_FAILURE = "ReplicaSetCreateError";

    private final ApiClient client;
    private final EventRecorder events;
    private final KubeObject deployment;
    private final DeploymentSpec spec;
    private final DeploymentStatus status;
    private final IndependentSteps requests = new IndependentSteps();
    private DeploymentRevisions revisions;

    DeploymentSync(
            ApiClient client,
            EventRecorder events,
            KubeObject deployment,
            List<KubeObject> sets,
            Deadlines deadlines,
            Instant now) {
        this.client = client;
        this.events = events;
        this.deployment = deployment;
        this.spec = DeploymentSpec.of(deployment);
        this.status = new DeploymentStatus(deployment, spec, deadlines, now);
        this.revisions = DeploymentRevisions.of(deployment, sets);
    }

    /// @return the progress deadline, if a rollout is under way
    Optional<MonotonicTime> run() {
        if (deployment.isTerminating()) {
            status.count(revisions);
            writeStatus();
            return Optional.empty();
        }
        status.notePause();
        revisions.current().ifPresent(this::refreshCurrent);
        if (spec.paused() || ProportionalScaling.isDue(spec, revisions)) {
            scale();
        } else {
            rollOut();
        }
        writeStatus();
        requests.finish();
        return status.deadline();
    }

    /// After an undo, this gives an old ReplicaSet the highest number.
    private void refreshCurrent(DeploymentRevision current) {
        KubeObject updated =
                client.update(
                        current.set(),
                        set -> {
                            inherit(set);
                            if (current.number() < revisions.nextNumber()) {
                                RevisionAnnotations.renumber(set, revisions.nextNumber());
                            }
                        });
        revisions = revisions.with(updated);
        status.noteFound(current.name());
    }

    private void inherit(ObjectNode set) {
        RevisionAnnotations.inherit(set, deployment);
        JsonFields.copy(deployment.spec(), set.withObjectProperty("spec"), "minReadySeconds");
    }

    private void scale() {
        int observedPods = deployment.status().path("replicas").asInt();
        ProportionalScaling.sizes(spec, revisions, observedPods).forEach(this::resize);
        status.count(revisions);
        if (spec.paused()) {
            deleteExpired();
        }
    }

    private void rollOut() {
        if (spec.recreates()) {
            recreate();
        } else {
            roll();
        }
        status.count(revisions);
        status.assess(revisions);
        if (status.isComplete()) {
            deleteExpired();
        }
    }

    /// A step of a rolling update: the ReplicaSets together ask for at most `maxReplicas` pods, and
    /// available pods are given up only while `minAvailable` remain.
    private void roll() {
        if (revisions.current().isEmpty()) {
            createCurrent(allowedCurrentSize());
        }
        if (revisions.current().isPresent()) {
            nextSizes().forEach(size -> requests.run(() -> resize(size)));
        }
    }

    private void recreate() {
        if (!revisions.old().stream().allMatch(DeploymentRevision::hasStopped)) {
            revisions.old().stream()
                    .filter(DeploymentRevision::isActive)
                    .forEach(old -> requests.run(() -> resize(new RevisionSize(old, 0))));
        } else if (revisions.current().isEmpty()) {
            createCurrent(spec.replicas());
        } else {
            resize(new RevisionSize(revisions.current().get(), spec.replicas()));
        }
    }

    private void createCurrent(int size) {
        ObjectNode set = RevisionTemplates.newReplicaSet(deployment);
        String name = ObjectMeta.of(set).name();
        inherit(set);
        RevisionAnnotations.renumber(set, revisions.nextNumber());
        RevisionAnnotations.resize(set, size, spec);
        try {
            revisions = revisions.withCurrent(client.create(ApiKind.REPLICA_SET, set));
            status.noteCreated(name);
            recordScaling(name, 0, size);
        } catch (ApiException refused) {
            if (refused.is(StatusReason.ALREADY_EXISTS) && isCollision(name)) {
                status.noteHashCollision();
                writeStatus();
            } else if (!refused.is(StatusReason.ALREADY_EXISTS)
                    && !PodControl.isNamespaceTerminating(refused)) {
                String message =
                        "Failed to create new replica set \"%s\": %s"
                                .formatted(name, refused.getMessage());
                events.warning(deployment, CREATION_FAILURE, message);
                status.noteCreationFailure(CREATION_FAILURE, message);
                writeStatus();
            }
            throw refused;
        }
    }

    /// Asks the server, because the informer may not have seen yet that the ReplicaSet of this name
    /// is the wanted one.
    private boolean isCollision(String name) {
        return client.find(ApiKind.REPLICA_SET, new NamespacedName(deployment.namespace(), name))
                .filter(set ->
                        !set.isControlledBy(deployment) || !RevisionTemplates.same(deployment, set))
                .isPresent();
    }

    private void resize(RevisionSize decision) {
        DeploymentRevision revision = decision.revision();
        revisions =
                revisions.with(
                        client.update(
                                revision.set(),
                                set -> RevisionAnnotations.resize(set, decision.size(), spec)));
        recordScaling(revision.name(), revision.size(), decision.size());
    }

    private void recordScaling(String set, int from, int to) {
        if (from != to) {
            events.normal(
                    deployment,
                    "ScalingReplicaSet",
                    "Scaled %s replica set %s from %s to %s"
                            .formatted(to > from ? "up" : "down", set, from, to));
        }
    }

    private void deleteExpired() {
        ParallelRequests.attempt(
                requests,
                revisions.expired(spec.historyLimit()),
                old -> ExpiredObjects.delete(client, old.set()));
    }

    /// The number of the current revision is an annotation that is written with the status, so that
    /// it does not raise the generation.
    private void writeStatus() {
        ObjectNode changed = deployment.copy().set("status", status.toJson());
        revisions
                .current()
                .flatMap(current -> current.set().annotation(RevisionAnnotations.REVISION))
                .ifPresent(number ->
                        RevisionAnnotations.of(changed).put(RevisionAnnotations.REVISION, number));
        if (!JsonEquality.same(changed, deployment.tree())) {
            client.send(
                    new ApiRequest.Update(ApiKind.DEPLOYMENT, deployment.key(), "status", changed));
        }
    }

    /// The size that the current revision may have now, whether it exists or not.
    private int allowedCurrentSize() {
        int size = revisions.current().map(DeploymentRevision::size).orElse(0);
        int room = Math.max(0, spec.maxReplicas() - revisions.sum(DeploymentRevision::size));
        return Math.min(spec.replicas(), size + room);
    }

    /// Resizes the current revision if it can be, and otherwise shrinks the old ones.
    private List<RevisionSize> nextSizes() {
        DeploymentRevision current = revisions.current().orElseThrow();
        int size = allowedCurrentSize();
        return size != current.size()
                ? List.of(new RevisionSize(current, size))
                : shrinkOld(current);
    }

    /// Gives up unavailable pods first, because they cost no availability. Some of them are kept
    /// while new pods are unavailable too, because the new template may be the worse one.
    private List<RevisionSize> shrinkOld(DeploymentRevision current) {
        int oldPods = revisions.sum(DeploymentRevision::size) - current.size();
        int spareUnavailable = Math.max(0, oldPods + current.available() - spec.minAvailable());
        int spareAvailable =
                Math.max(0, revisions.sum(DeploymentRevision::available) - spec.minAvailable());
        List<RevisionSize> sizes = new ArrayList<>();
        for (DeploymentRevision old : revisions.old()) {
            int unavailable = Math.min(spareUnavailable, old.size() - old.available());
            int available = Math.min(spareAvailable, old.available());
            spareUnavailable -= unavailable;
            spareAvailable -= available;
            if (unavailable + available > 0) {
                sizes.add(new RevisionSize(old, old.size() - unavailable - available));
            }
        }
        return sizes;
    }
}

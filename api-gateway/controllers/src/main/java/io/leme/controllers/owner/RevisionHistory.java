package io.leme.controllers.owner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.ParallelRequests;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Creates, adopts, renumbers and deletes the revisions of the sets of one kind.
public final class RevisionHistory {
    /// Leaves room for the hash in a name of 253 characters.
    private static final int MAX_PREFIX = 223;

    private static final Comparator<KubeObject> OLDEST_FIRST =
            Comparator.comparingLong(RevisionHistory::number)
                    .thenComparing(KubeObject::created)
                    .thenComparing(KubeObject::name);

    private final ApiClient client;
    private final Ownership ownership;
    private final String hashLabel;

    /// @param hashLabel the label under which a revision carries its hash
    public RevisionHistory(ControllerContext context, ApiClient client, String hashLabel) {
        this.client = client;
        this.ownership = new Ownership(client, context.informer(ApiKind.CONTROLLER_REVISION));
        this.hashLabel = hashLabel;
    }

    /// Makes a controller sync a set when one of its revisions changes.
    public void watch(ControllerContext context, Controller controller, Informer sets) {
        ownership.watch(context, controller, sets);
    }

    /// Gives the present template of a set the revision with the highest number. A template that
    /// the set has had before keeps its revision, so that its remaining pods are not replaced.
    public Revisions record(KubeObject set) {
        List<KubeObject> older = claim(set);
        int collisionCount = set.status().path("collisionCount").asInt(0);
        Optional<KubeObject> known = removeLastHolding(set, older);
        long next = older.isEmpty() ? 1 : number(older.getLast()) + 1;
        if (known.isEmpty()) {
            return create(set, next, older, collisionCount);
        }
        KubeObject latest =
                number(known.get()) >= next
                        ? known.get()
                        : client.update(known.get(), changed -> changed.put("revision", next));
        return new Revisions(latest, older, collisionCount);
    }

    /// Like [#record], but creates and renumbers no revision; empty if the present template has
    /// none. It is for a set that is being deleted, because a revision that the garbage collector
    /// has deleted must not be created again.
    public Optional<Revisions> read(KubeObject set) {
        List<KubeObject> older = claim(set);
        int collisionCount = set.status().path("collisionCount").asInt(0);
        return removeLastHolding(set, older)
                .map(latest -> new Revisions(latest, older, collisionCount));
    }

    /// Deletes the first revisions of a list, so that `keep` remain.
    public void deleteOldest(List<KubeObject> revisions, int keep) {
        ParallelRequests.send(
                revisions.stream().limit(Math.max(0, revisions.size() - keep)).toList(),
                revision -> ExpiredObjects.delete(client, revision));
    }

    private List<KubeObject> claim(KubeObject set) {
        List<KubeObject> all = ownership.claim(set);
        all.sort(OLDEST_FIRST);
        return all;
    }

    private static Optional<KubeObject> removeLastHolding(KubeObject set, List<KubeObject> all) {
        for (int i = all.size() - 1; i >= 0; i--) {
            if (RevisionData.holds(all.get(i), set.spec().path("template"))) {
                return Optional.of(all.remove(i));
            }
        }
        return Optional.empty();
    }

    private Revisions create(KubeObject set, long number, List<KubeObject> older, int collisions) {
        for (int count = collisions; ; count++) {
            Optional<KubeObject> created = createOrFind(set, newRevision(set, number, count));
            if (created.isPresent()) {
                return new Revisions(created.get(), older, count);
            }
        }
    }

    /// Empty if the name is taken by the revision of another template, or of another kind of set.
    /// The revision of a deleted set of the same name is used until the garbage collector deletes
    /// it, and is then created again.
    private Optional<KubeObject> createOrFind(KubeObject set, ObjectNode revision) {
        try {
            return Optional.of(client.create(ApiKind.CONTROLLER_REVISION, revision));
        } catch (ApiException refused) {
            refused.throwUnless(StatusReason.ALREADY_EXISTS);
            KubeObject other =
                    client.find(
                                    ApiKind.CONTROLLER_REVISION,
                                    NamespacedName.of(ObjectMeta.of(revision)))
                            .orElseThrow(() -> refused);
            boolean usable =
                    RevisionData.holds(other, set.spec().path("template"))
                            && other.label(hashLabel) != null
                            && other.controller().map(owner -> owner.is(set.kind())).orElse(true);
            return usable ? Optional.of(other) : Optional.empty();
        }
    }

    private ObjectNode newRevision(KubeObject set, long number, int collisionCount) {
        JsonNode template = set.spec().path("template");
        JsonNode data = RevisionData.of(template);
        String hash = RevisionData.hash(data, collisionCount);
        String prefix = set.name().substring(0, Math.min(set.name().length(), MAX_PREFIX));
        ObjectNode revision =
                ApiKind.CONTROLLER_REVISION.newObject(set.namespace(), prefix + "-" + hash);
        ObjectNode metadata = ObjectMeta.of(revision).writable();
        ObjectNode labels = metadata.putObject("labels");
        if (template.at("/metadata/labels") instanceof ObjectNode ofPods) {
            labels.setAll(ofPods);
        }
        labels.put(hashLabel, hash);
        JsonFields.copy(set.metadata(), metadata, "annotations");
        set.reference().control(revision);
        return revision.<ObjectNode>set("data", data).put("revision", number);
    }

    private static long number(KubeObject revision) {
        return revision.tree().path("revision").asLong(0);
    }
}

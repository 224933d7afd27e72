package io.leme.controllers.statefulset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.apiclient.OwnerReference;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.ReclaimPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates the claims of a StatefulSet's pods, and sets their owners. It never deletes one.
record StatefulClaims(ApiClient client, Informer claims, EventRecorder events) {

    /// Whether a claim belongs to a set by its name.
    static boolean isOf(StatefulSet set, KubeObject claim) {
        return set.claimTemplates()
                .valueStream()
                .anyMatch(template -> claim.name().startsWith(set.claimPrefix(template)));
    }

    /// Whether a claim of a missing pod still belongs to the pod's predecessor.
    boolean awaitGarbageCollection(StatefulSet set, long ordinal) {
        ClaimRetention retention = ClaimRetention.of(set);
        return existing(set, ordinal)
                .anyMatch(claim -> retention.goesWithPod(claim, set.podName(ordinal)));
    }

    void requireNoneTerminating(StatefulSet set, long ordinal) {
        for (KubeObject claim : existing(set, ordinal).toList()) {
            if (claim.isTerminating()) {
                throw ApiErrors.of(
                        StatusReason.FORBIDDEN, "pvc " + claim.name() + " is being deleted");
            }
        }
    }

    void createMissing(StatefulSet set, long ordinal) {
        for (JsonNode template : set.claimTemplates()) {
            String name = set.claimPrefix(template) + ordinal;
            if (claims.get(set.object().namespace(), name).isEmpty()) {
                create(set, set.podName(ordinal), newClaim(set, template, name));
            }
        }
    }

    void applyRetentionPolicy(StatefulSet set, KubeObject pod) {
        ClaimRetention retention = ClaimRetention.of(set);
        for (KubeObject claim : existing(set, StatefulSet.ordinal(pod)).toList()) {
            List<JsonNode> owners = retention.owners(claim, pod);
            if (!owners.equals(ClaimRetention.references(claim))) {
                if (!ClaimRetention.references(claim).containsAll(owners)) {
                    requireCurrent(set.object());
                }
                client.update(
                        claim,
                        changed ->
                                ObjectMeta.of(changed)
                                        .writable()
                                        .putArray("ownerReferences")
                                        .addAll(owners));
            }
        }
    }

    /// Asks the server before a claim gets an owner with which it will be deleted. The informer may
    /// not know yet that the set was scaled up, was told to retain, or is orphaning its claims.
    private void requireCurrent(KubeObject set) {
        if (client.reread(set)
                .filter(fresh -> !fresh.isTerminating() && fresh.generation() == set.generation())
                .isEmpty()) {
            throw ApiErrors.of(StatusReason.CONFLICT, set + " has just been changed");
        }
    }

    void reportForeignControllers(StatefulSet set, long ordinal) {
        ClaimRetention retention = ClaimRetention.of(set);
        for (KubeObject claim : existing(set, ordinal).toList()) {
            if (retention.hasForeignController(claim, set.podName(ordinal))) {
                // "manging" is the spelling of Kubernetes.
                events.warning(
                        set.object(),
                        "ConflictingController",
                        "PersistentVolumeClaim "
                                + claim.name()
                                + " has a conflicting OwnerReference that acts as a manging"
                                + " controller, the retention policy is ignored for this claim");
            }
        }
    }

    private Stream<KubeObject> existing(StatefulSet set, long ordinal) {
        return set.claimTemplates()
                .valueStream()
                .map(template -> set.claimPrefix(template) + ordinal)
                .flatMap(name -> find(new NamespacedName(set.object().namespace(), name)).stream());
    }

    /// The informer checks this only on the thread of the sync, and pods are created on others.
    private Optional<KubeObject> find(NamespacedName claim) {
        if (claims.isUnreadable(claim)) {
            throw ApiClient.unreadable(ApiKind.VOLUME_CLAIM, claim);
        }
        return claims.get(claim);
    }

    private void create(StatefulSet set, String pod, ObjectNode claim) {
        String action = "Create Claim " + ObjectMeta.of(claim).name();
        String target = " Pod " + pod + " in StatefulSet " + set.object().name();
        try {
            if (client.createIfAbsent(ApiKind.VOLUME_CLAIM, claim)) {
                events.normal(set.object(), "SuccessfulCreate", action + target + " success");
            }
        } catch (ApiException refused) {
            events.warning(
                    set.object(),
                    "FailedCreate",
                    action + " for" + target + " failed error: " + refused.getMessage());
            throw refused;
        }
    }

    private static ObjectNode newClaim(StatefulSet set, JsonNode template, String name) {
        String[] fields = {"labels", "annotations", "finalizers", "ownerReferences"};
        ObjectNode claim =
                ApiKind.VOLUME_CLAIM.newObject(set.object().namespace(), name, template, fields);
        ObjectNode metadata = ObjectMeta.of(claim).writable();
        if (set.object().spec().at("/selector/matchLabels") instanceof ObjectNode labels) {
            metadata.withObjectProperty("labels").setAll(labels);
        }
        return claim;
    }

    /// The `persistentVolumeClaimRetentionPolicy` of a set. It decides who owns a claim; the
    /// garbage collector then deletes the claim with its owner.
    record ClaimRetention(StatefulSet set, boolean deleteWhenScaled, boolean deleteWithSet) {
        static ClaimRetention of(StatefulSet set) {
            JsonNode policy = set.object().spec().path("persistentVolumeClaimRetentionPolicy");
            return new ClaimRetention(
                    set,
                    ReclaimPolicy.DELETE.is(policy.path("whenScaled")),
                    ReclaimPolicy.DELETE.is(policy.path("whenDeleted")));
        }

        /// The owner references that a claim of this pod should have. Those of others stay. A claim
        /// that an earlier set or pod of the same name owns is left to the garbage collector.
        List<JsonNode> owners(KubeObject claim, KubeObject pod) {
            List<JsonNode> owners = new ArrayList<>(references(claim));
            List<KubeObject> ours = List.of(set.object(), pod);
            if (ours.stream().anyMatch(owner -> isOwnedByPredecessor(claim, owner))) {
                return owners;
            }
            Optional<JsonNode> wanted =
                    hasForeignController(claim, pod.name())
                            ? Optional.empty()
                            : owner(pod).map(owner -> owner.reference().asController());
            owners.removeIf(entry ->
                    ours.stream().anyMatch(owner -> names(entry, owner.kind(), owner.name()))
                            && !wanted.equals(Optional.of(entry)));
            wanted.filter(entry -> !owners.contains(entry)).ifPresent(owners::add);
            return owners;
        }

        /// Whether the policy is ignored for a claim, because something else controls it.
        boolean hasForeignController(KubeObject claim, String podName) {
            return (deleteWhenScaled || deleteWithSet)
                    && claim.controller()
                            .filter(owner -> !names(owner, ApiKind.POD, podName))
                            .filter(owner ->
                                    !names(owner, ApiKind.STATEFUL_SET, set.object().name()))
                            .isPresent();
        }

        /// Whether a claim is about to be deleted with a pod that was removed by scaling down.
        boolean goesWithPod(KubeObject claim, String podName) {
            return deleteWhenScaled
                    && references(claim).stream()
                            .anyMatch(entry -> names(entry, ApiKind.POD, podName));
        }

        static List<JsonNode> references(KubeObject claim) {
            return claim.metadata().path("ownerReferences").valueStream().toList();
        }

        private Optional<KubeObject> owner(KubeObject pod) {
            if (deleteWhenScaled && !set.includes(StatefulSet.ordinal(pod))) {
                return Optional.of(pod);
            }
            return deleteWithSet ? Optional.of(set.object()) : Optional.empty();
        }

        private static boolean isOwnedByPredecessor(KubeObject claim, KubeObject owner) {
            return references(claim).stream()
                    .filter(entry -> names(entry, owner.kind(), owner.name()))
                    .anyMatch(entry -> !entry.path("uid").asText("").equals(owner.uid()));
        }

        private static boolean names(OwnerReference owner, ApiKind kind, String name) {
            return owner.is(kind) && owner.name().equals(name);
        }

        private static boolean names(JsonNode entry, ApiKind kind, String name) {
            return entry.path("apiVersion").asText("").equals(kind.apiVersion())
                    && entry.path("kind").asText("").equals(kind.kind())
                    && entry.path("name").asText("").equals(name);
        }
    }
}

package io.leme.launcher.process.badday;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import java.util.Optional;
import java.util.stream.Stream;

/// The steps on owners and finalizers. ConfigMaps and custom objects own workloads and each other,
/// and anything may own a Secret.
record OwnerSteps(StoryObjects objects, StepChoice choice) {
    private static final String HOLD = "example.com/hold";

    void offerCreations(int weight) {
        String name = "owner" + objects.round();
        choice.offer(
                weight,
                "create an owner of",
                ownable(),
                each -> own(objects.create(ApiKind.CONFIG_MAP, name, "{}"), each));
        if (objects.staying(StoryObjects.DEFINITION).findAny().isPresent()) {
            choice.offer(
                    2 * weight,
                    "create a custom owner of",
                    ownable(),
                    each -> own(objects.create(objects.customKind(), name, "{}"), each));
        }
    }

    void offer(RoundKind round) {
        offerCreations(4);
        choice.offer(
                5,
                "create a dependent of",
                Stream.concat(owners(), objects.of(ApiKind.NODE)),
                this::createDependent);
        choice.offer(14, "delete", owners(), this::delete);
        choice.offer(
                2,
                "delete part",
                objects.staying(ApiKind.REPLICA_SET, ApiKind.SECRET, ApiKind.DISRUPTION_BUDGET),
                objects.api::delete);
        // A held pod without a node would wait for the next period of the pod collector.
        Stream<KubeObject> parts =
                objects.staying(ApiKind.POD, ApiKind.SECRET, ApiKind.VOLUME)
                        .filter(each ->
                                !each.kind().equals(ApiKind.POD) || each.asPod().isScheduled());
        choice.offerOnTwins(
                7,
                "hold",
                Stream.concat(owners(), parts),
                each -> objects.edit(each, StoryObjects.finalizer(HOLD, true)));
        choice.offerOnTwins(
                16,
                "release",
                objects.all()
                        .filter(each ->
                                each.isTerminating() && each.meta().finalizers().contains(HOLD)),
                each -> objects.edit(each, StoryObjects.finalizer(HOLD, false)));
        choice.offer(
                6,
                "preset the policy of",
                owners().filter(each ->
                        each.metadata().has("ownerReferences")
                                && each.meta().finalizers().isEmpty()),
                each ->
                        objects.edit(
                                each,
                                StoryObjects.finalizer(
                                        choice.pick("finalizer", "orphan", "foregroundDeletion"),
                                        true)));
        if (objects.round() - 1 == RoundKind.DAY.lastIndexOf(RoundKind.LONG)) {
            choice.offer(
                    120,
                    "delete namespace",
                    objects.staying(ApiKind.NAMESPACE),
                    objects.api::delete);
        }
        // A collector that restarts can't look up an owner whose kind is gone.
        if (round == RoundKind.MEDIUM
                && objects.round() > RoundKind.DAY.lastIndexOf(RoundKind.RECOVERY)) {
            choice.offer(
                    200,
                    "delete definition",
                    objects.staying(StoryObjects.DEFINITION),
                    objects.api::delete);
        }
    }

    private Stream<KubeObject> owners() {
        return objects.staying(
                ApiKind.CONFIG_MAP,
                objects.customKind(),
                ApiKind.DEPLOYMENT,
                ApiKind.STATEFUL_SET,
                ApiKind.DAEMON_SET,
                ApiKind.JOB);
    }

    private Stream<KubeObject> ownable() {
        return Stream.concat(
                owners(),
                objects.staying(ApiKind.SECRET, ApiKind.POD, ApiKind.VOLUME_CLAIM)
                        .filter(each -> !each.name().contains("-")));
    }

    /// The reference blocks. Otherwise the policy by which the dependent is deleted would depend on
    /// whether the collector comes to it before the owner is gone.
    private void own(KubeObject owner, KubeObject dependent) {
        objects.edit(
                dependent,
                each -> each.withArray("/metadata/ownerReferences").add(reference(owner, "true")));
    }

    private void createDependent(KubeObject owner) {
        ObjectNode reference = reference(owner, choice.pick("blocks", "true", "false"));
        if (choice.pick("uid", "right", "right", "right", "stale").equals("stale")) {
            reference.put("uid", objects.namespace + "-" + objects.round());
        }
        objects.create(
                ApiKind.SECRET,
                "leaf" + objects.round(),
                "metadata: {ownerReferences: [%s], finalizers: %s}"
                        .formatted(reference, choice.pick("finalizers", "[]", "[" + HOLD + "]")));
    }

    private static ObjectNode reference(KubeObject owner, String blocks) {
        return owner.objectReference()
                .retain("apiVersion", "kind", "name", "uid")
                .put("blockOwnerDeletion", Boolean.parseBoolean(blocks));
    }

    private void delete(KubeObject owner) {
        var policy =
                PropagationPolicy.of(
                        choice.pick("policy", "Background", "Foreground", "Orphan", "default"));
        objects.api.send(
                new ApiRequest.Delete(
                        owner.kind(),
                        owner.key(),
                        new ApiDeleteOptions(false, "", "", Optional.empty(), policy)));
    }
}

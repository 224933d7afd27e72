package io.leme.launcher.process.badday;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.view.VolumePhase;
import java.util.List;

/// The steps on claims and volumes. Each claim for a static volume has a class of its own, because
/// which of two claims gets a volume is not defined.
record VolumeSteps(StoryObjects objects, StepChoice choice) {
    static String claimSpec(String storageClass) {
        return "{storageClassName: %s, accessModes: [ReadWriteOnce], ".formatted(storageClass)
                + "resources: {requests: {storage: 1Gi}}}";
    }

    void offer() {
        var driver = new PlayedCsiDriver(objects);
        choice.offerOnTwins(
                6, "delete claim", objects.staying(ApiKind.VOLUME_CLAIM), objects.api::delete);
        choice.offer(
                15,
                "delete unused claim",
                objects.staying(ApiKind.VOLUME_CLAIM)
                        .filter(claim ->
                                objects.of(ApiKind.POD)
                                        .flatMap(pod -> pod.asPod().claimNames())
                                        .noneMatch(claim.name()::equals)),
                objects.api::delete);
        choice.offerOnTwins(
                3, "delete volume", objects.staying(ApiKind.VOLUME), objects.api::delete);
        for (String policy : List.of("Retain", "Delete")) {
            choice.offerOnTwins(
                    2,
                    "set the policy " + policy,
                    objects.staying(ApiKind.VOLUME)
                            .filter(each ->
                                    !each.spec()
                                            .path("persistentVolumeReclaimPolicy")
                                            .asText()
                                            .equals(policy)),
                    each ->
                            objects.merge(
                                    each,
                                    "",
                                    "spec: {persistentVolumeReclaimPolicy: %s}".formatted(policy)));
        }
        choice.offer(
                15,
                "offer again",
                objects.staying(ApiKind.VOLUME)
                        .filter(each ->
                                !PlayedCsiDriver.isProvisioned(each) && !driver.isAttached(each))
                        .filter(each ->
                                each.spec().has("claimRef")
                                        && !each.asVolume().is(VolumePhase.BOUND)),
                each -> objects.merge(each, "", "spec: {claimRef: null}"));
        choice.offer(
                15,
                "add a volume for",
                objects.staying(ApiKind.VOLUME_CLAIM)
                        .filter(each ->
                                !PlayedCsiDriver.isProvisioned(each)
                                        && each.asClaim().volumeName().isEmpty()),
                claim -> createVolume(claim.name()));
        objects.of(ApiKind.POD)
                .flatMap(pod -> pod.spec().findValuesAsText("claimName").stream())
                .filter(name ->
                        !name.startsWith("data-")
                                && objects.find(ApiKind.VOLUME_CLAIM, name).isEmpty())
                .forEach(name -> choice.offer(15, "create claim " + name, () -> createClaim(name)));
    }

    void createClaim(String name) {
        String type =
                choice.pick(
                        "class", PlayedCsiDriver.EAGER, PlayedCsiDriver.LAZY, "static", "static");
        if (type.equals("static")) {
            String fields =
                    "{provisioner: kubernetes.io/no-provisioner, volumeBindingMode: %s}"
                            .formatted(choice.pick("binding", "Immediate", "WaitForFirstConsumer"));
            objects.api.createIfAbsent(
                    ApiKind.STORAGE_CLASS,
                    StoryObjects.object(ApiKind.STORAGE_CLASS, "", classOf(name), fields));
            if (choice.pick("disk", "now", "now", "later").equals("now")) {
                createVolume(name);
            }
        }
        objects.create(
                ApiKind.VOLUME_CLAIM,
                name,
                "spec: " + claimSpec(type.equals("static") ? classOf(name) : type));
    }

    /// No two have the same size, so one is the best match.
    private void createVolume(String claim) {
        objects.api.create(
                ApiKind.VOLUME,
                PlayedCsiDriver.volume(
                        objects.namespace + "-disk" + objects.round(),
                        classOf(claim),
                        objects.round(),
                        choice.pick("policy", "Retain", "Delete", "Recycle")));
    }

    private String classOf(String claim) {
        return objects.namespace + "-" + claim;
    }
}

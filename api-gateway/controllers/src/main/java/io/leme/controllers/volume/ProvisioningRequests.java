package io.leme.controllers.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.DefaultStorageClass;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.ClaimView;
import io.leme.machinery.view.VolumeBindingMode;
import java.util.List;
import java.util.Optional;

/// Hands a claim for which there is no volume to the provisioner of its class, or says in an event
/// what the claim waits for.
record ProvisioningRequests(
        ApiClient client, EventRecorder events, Informer classes, Informer pods) {
    private static final List<String> PROVISIONER_ANNOTATIONS =
            List.of(
                    "volume.beta.kubernetes.io/storage-provisioner",
                    "volume.kubernetes.io/storage-provisioner");

    boolean waitsForConsumer(String className) {
        return classes.get("", className)
                .filter(found -> VolumeBindingMode.WAIT_FOR_FIRST_CONSUMER.isOf(found.tree()))
                .isPresent();
    }

    void request(KubeObject claim) {
        String className = claim.asClaim().className();
        Optional<KubeObject> found = classes.get("", className);
        if (className.isEmpty()) {
            assignDefaultClass(claim);
        } else if (waitsForConsumer(className)
                && claim.annotation(ClaimView.SELECTED_NODE).isEmpty()) {
            reportWaiting(claim);
        } else if (found.isPresent()) {
            handOver(claim, found.get().tree().path("provisioner").asText(""));
        } else {
            events.warning(
                    claim,
                    "ProvisioningFailed",
                    "storageclass.storage.k8s.io \"%s\" not found".formatted(className));
        }
    }

    private void assignDefaultClass(KubeObject claim) {
        Optional<KubeObject> fallback = DefaultStorageClass.among(classes.all());
        if (fallback.isEmpty() || VolumeMatch.namesClass(claim)) {
            events.normal(
                    claim,
                    "FailedBinding",
                    "no persistent volumes available for this claim and no storage class is set");
            return;
        }
        String name = fallback.get().name();
        client.update(
                claim, changed -> changed.withObjectProperty("spec").put("storageClassName", name));
    }

    private void reportWaiting(KubeObject claim) {
        List<String> unscheduled =
                pods.indexed(VolumeBindings.PODS_BY_CLAIM, claim.key().path()).stream()
                        .filter(pod -> pod.asPod().isActive() && !pod.asPod().isScheduled())
                        .map(KubeObject::name)
                        .sorted()
                        .toList();
        if (unscheduled.isEmpty()) {
            events.normal(
                    claim,
                    "WaitForFirstConsumer",
                    "waiting for first consumer to be created before binding");
            return;
        }
        String noun = unscheduled.size() == 1 ? "pod" : "pods";
        events.normal(
                claim,
                "WaitForPodScheduled",
                "waiting for %s %s to be scheduled".formatted(noun, String.join(",", unscheduled)));
    }

    /// The prefix `kubernetes.io/` is reserved for provisioners within kube-controller-manager.
    private void handOver(KubeObject claim, String provisioner) {
        if (provisioner.startsWith("kubernetes.io/")) {
            events.warning(
                    claim, "ProvisioningFailed", "no volume plugin matched name: " + provisioner);
            return;
        }
        KubeObject annotated =
                client.update(
                        claim,
                        changed -> {
                            ObjectNode annotations = changed.withObject("/metadata/annotations");
                            PROVISIONER_ANNOTATIONS.forEach(
                                    name -> annotations.put(name, provisioner));
                        });
        if (annotated.resourceVersion() != claim.resourceVersion()) {
            events.normal(
                    claim,
                    "ExternalProvisioning",
                    "Waiting for a volume to be created either by the external provisioner '"
                            + provisioner
                            + "' or manually by the system administrator. If volume creation is"
                            + " delayed, please verify that the provisioner is running and"
                            + " correctly registered.");
        }
    }
}

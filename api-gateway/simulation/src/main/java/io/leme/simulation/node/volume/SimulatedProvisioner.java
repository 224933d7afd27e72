package io.leme.simulation.node.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectController;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.DefaultStorageClass;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.placement.Operator;
import io.leme.machinery.view.ClaimPhase;
import io.leme.machinery.view.ClaimView;
import io.leme.machinery.view.ReclaimPolicy;
import io.leme.machinery.view.VolumeBindingMode;
import io.leme.machinery.view.VolumePhase;
import io.leme.machinery.view.VolumeView;
import java.math.BigDecimal;
import java.util.List;

/// Creates a volume for each claim that the binder hands to it, expands it when the claim grows,
/// and deletes it when it is released.
public final class SimulatedProvisioner extends ObjectController {

    private static final String CLASS_NAME = "standard";

    /// The name of the provisioner and of its CSI driver.
    static final String NAME = SimulationKeys.VOLUME_DRIVER;

    private static final int WORKERS = 4;

    private final Informer volumes;
    private final Informer classes;

    /// Acts as the volume binder, because no other standard role may create, resize and delete
    /// volumes.
    private SimulatedProvisioner(ControllerContext context) {
        super(context, ApiKind.VOLUME_CLAIM, WORKERS, "persistent-volume-binder", NAME);
        this.volumes = context.informer(ApiKind.VOLUME);
        this.classes = context.informer(ApiKind.STORAGE_CLASS);
    }

    public static void register(ControllerContext context) {
        new SimulatedProvisioner(context).watch();
    }

    private void watch() {
        context.controller("driver-installer", 1, _ -> install())
                .enqueue(new NamespacedName("", NAME));
        controller.watch(objects);
        controller.watchRelated(
                classes,
                _ -> objects.all().stream().filter(SimulatedProvisioner::needsVolume).toList());
        context.controller("volume-deleter", WORKERS, this::syncVolume).watch(volumes);
    }

    private static boolean needsVolume(KubeObject claim) {
        return !claim.spec().has("volumeName")
                && !claim.isTerminating()
                && claim.annotation("volume.kubernetes.io/storage-provisioner")
                        .filter(NAME::equals)
                        .isPresent();
    }

    @Override
    protected void sync(KubeObject claim) {
        ClaimView view = claim.asClaim();
        if (needsVolume(claim)) {
            classes.get("", view.className()).ifPresent(found -> provision(claim, found));
        } else if (view.is(ClaimPhase.BOUND) && hasGrown(claim)) {
            client.find(ApiKind.VOLUME, new NamespacedName("", view.volumeName()))
                    .filter(SimulatedProvisioner::isSimulated)
                    .ifPresent(volume -> expand(claim, volume));
        }
    }

    private static boolean hasGrown(KubeObject claim) {
        BigDecimal capacity = Quantity.amountOrZero(claim.status().at("/capacity/storage"));
        return claim.asClaim().bytes().compareTo(capacity) > 0;
    }

    private void provision(KubeObject claim, KubeObject storageClass) {
        String name = nameFor(claim);
        if (volumes.get("", name).isPresent()) {
            return;
        }
        events.normal(
                claim,
                "Provisioning",
                "External provisioner is provisioning volume for claim \"" + claim.key() + "\"");
        if (claim.spec().has("selector")) {
            reportFailure(claim, storageClass, "claim Selector is not supported");
            return;
        }
        try {
            client.createIfAbsent(ApiKind.VOLUME, newVolume(claim, storageClass));
        } catch (ApiException refused) {
            reportFailure(claim, storageClass, refused.status().message());
            throw refused;
        }
        events.normal(claim, "ProvisioningSucceeded", "Successfully provisioned volume " + name);
    }

    private void reportFailure(KubeObject claim, KubeObject storageClass, String cause) {
        events.warning(
                claim,
                "ProvisioningFailed",
                "failed to provision volume with StorageClass \"%s\": %s"
                        .formatted(storageClass.name(), cause));
    }

    private void expand(KubeObject claim, KubeObject volume) {
        events.normal(claim, "Resizing", "External resizer is resizing volume " + volume.name());
        boolean grows = volume.asVolume().bytes().compareTo(claim.asClaim().bytes()) < 0;
        String size = (grows ? claim.asClaim() : volume.asVolume()).size().asText("0");
        client.update(volume, changed -> changed.withObject("/spec/capacity").put("storage", size));
        ObjectNode status = claim.copyOfStatus();
        status.withObjectProperty("capacity").put("storage", size);
        status.withObjectProperty("allocatedResources").put("storage", size);
        client.updateStatus(claim, status);
        events.normal(claim, "VolumeResizeSuccessful", "Resize volume succeeded");
    }

    private void syncVolume(NamespacedName key) {
        volumes.get(key).filter(SimulatedProvisioner::isToBeDeleted).ifPresent(client::delete);
    }

    /// The same for each attempt, so that a claim never gets two volumes.
    private static String nameFor(KubeObject claim) {
        return "pvc-" + claim.uid();
    }

    private static boolean isSimulated(KubeObject volume) {
        return volume.spec().at("/csi/driver").asText("").equals(NAME);
    }

    private static boolean isToBeDeleted(KubeObject volume) {
        return isSimulated(volume)
                && !volume.isTerminating()
                && volume.asVolume().is(VolumePhase.RELEASED)
                && volume.asVolume().has(ReclaimPolicy.DELETE);
    }

    /// A volume that is reserved for the claim.
    private static ObjectNode newVolume(KubeObject claim, KubeObject storageClass) {
        ObjectNode volume = ApiKind.VOLUME.newObject("", nameFor(claim));
        volume.withObject("/metadata/annotations").put(VolumeView.PROVISIONED_BY, NAME);
        ObjectNode spec = volume.putObject("spec").put("storageClassName", storageClass.name());
        spec.putObject("capacity").set("storage", claim.asClaim().size());
        spec.putObject("csi").put("driver", NAME).put("volumeHandle", nameFor(claim));
        spec.set("claimRef", claim.objectReference());
        for (String field : List.of("accessModes", "volumeMode", "volumeAttributesClassName")) {
            copy(claim.spec().path(field), spec, field);
        }
        copy(storageClass.tree().path("reclaimPolicy"), spec, "persistentVolumeReclaimPolicy");
        copy(storageClass.tree().path("mountOptions"), spec, "mountOptions");
        storageClass.tree().path("allowedTopologies").forEach(topology -> allow(topology, spec));
        return volume;
    }

    private static void copy(JsonNode value, ObjectNode spec, String field) {
        if (!value.isMissingNode() && !"".equals(value.textValue())) {
            spec.set(field, value);
        }
    }

    private static void allow(JsonNode topology, ObjectNode spec) {
        ArrayNode expressions =
                spec.withArray("/nodeAffinity/required/nodeSelectorTerms")
                        .addObject()
                        .putArray("matchExpressions");
        for (JsonNode label : topology.path("matchLabelExpressions")) {
            expressions.addObject().put("operator", Operator.IN.text()).setAll((ObjectNode) label);
        }
    }

    /// Creates the CSIDriver, and the StorageClass `standard` unless there is a default class.
    private void install() {
        ApiClient installer = context.administrator("system:simulated-driver-installer");
        if (DefaultStorageClass.among(classes.all()).isEmpty()) {
            installer.createIfAbsent(ApiKind.STORAGE_CLASS, standardClass());
        }
        // Without this object, kube-controller-manager would wait for volumes to be attached.
        ObjectNode driver = ApiKind.CSI_DRIVER.newObject("", NAME);
        driver.putObject("spec").put("attachRequired", false);
        installer.createIfAbsent(ApiKind.CSI_DRIVER, driver);
    }

    private static ObjectNode standardClass() {
        ObjectNode standard = ApiKind.STORAGE_CLASS.newObject("", CLASS_NAME);
        standard.withObject("/metadata/annotations").put(DefaultStorageClass.ANNOTATION, "true");
        return standard.put("provisioner", NAME)
                .put("volumeBindingMode", VolumeBindingMode.WAIT_FOR_FIRST_CONSUMER.text())
                .put("allowVolumeExpansion", true);
    }
}

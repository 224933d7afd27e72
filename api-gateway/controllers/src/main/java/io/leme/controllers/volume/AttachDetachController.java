package io.leme.controllers.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.digest.Digests;
import io.leme.controllers.informer.Change;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.placement.Taint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Keeps a VolumeAttachment for each CSI volume that the pods of a node need, and lists the
/// attached ones in the node's `volumesAttached`, for which its kubelet waits. Its keys are nodes.
///
/// A node's status knows a volume by its *unique name*, `kubernetes.io/csi/DRIVER^HANDLE`.
///
/// Threads: one worker, so that two nodes never both find a volume free.
public final class AttachDetachController {
    static final ApiKind ATTACHMENT =
            ApiKind.v1("storage.k8s.io", "VolumeAttachment", "volumeattachments");

    private static final String NAME = "attachdetach-controller";
    private static final String MANAGED = "volumes.kubernetes.io/controller-managed-attach-detach";
    private static final String CSI = "kubernetes.io/csi/";
    private static final Pattern OWN_NAME = Pattern.compile("csi-[0-9a-f]{64}");

    /// How long a node that has failed or is gone gets to unmount a volume, as in Kubernetes.
    private static final Duration UNMOUNT_WAIT = Duration.ofMinutes(6);

    private static final ObjectIndex BY_NODE = new ObjectIndex(each -> List.of(nodeOf(each)));
    private static final ObjectIndex BY_VOLUME = new ObjectIndex(each -> List.of(volumeOf(each)));
    private static final ObjectIndex BY_UNIQUE_NAME =
            ObjectIndex.where(AttachDetachController::isCsi, AttachDetachController::uniqueName);
    private static final ObjectIndex BY_CLAIM =
            new ObjectIndex(pod ->
                    pod.asPod().claimNames().map(name -> pod.namespace() + "/" + name).toList());

    private final ControllerContext context;
    private final ApiClient client;
    private final Informer nodes;
    private final Informer pods;
    private final Informer claims;
    private final Informer volumes;
    private final Informer drivers;
    private final Informer attachments;
    private final Controller controller;

    /// Since when no pod has needed an attachment, by its uid.
    private final Map<String, Instant> unneededSince = new ConcurrentHashMap<>();

    private record Use(KubeObject pod, KubeObject volume) {}

    private AttachDetachController(ControllerContext context) {
        this.context = context;
        this.client = context.clientOf(NAME);
        this.nodes = context.informer(ApiKind.NODE);
        this.pods = context.informer(ApiKind.POD);
        this.claims = context.informer(ApiKind.VOLUME_CLAIM);
        this.volumes = context.informer(ApiKind.VOLUME);
        this.drivers = context.informer(ApiKind.CSI_DRIVER);
        this.attachments = context.informer(ATTACHMENT);
        this.controller = context.controller(NAME, 1, this::sync);
    }

    public static void register(ControllerContext context) {
        new AttachDetachController(context).watch();
    }

    private void watch() {
        controller.watch(nodes);
        controller.watchRelated(drivers, _ -> nodes.all());
        context.listen(
                pods,
                change -> {
                    if (change.object().asPod().claimNames().findAny().isPresent()) {
                        enqueueNodeOf(change.object());
                    }
                });
        context.listen(claims, change -> enqueueUsers(change.object().key()));
        context.listen(volumes, change -> enqueueUsersOfDisk(change.object()));
        context.listen(
                attachments,
                change -> {
                    enqueueNodeOf(change.object());
                    if (change instanceof Change.Deleted(KubeObject gone)) {
                        unneededSince.remove(gone.uid());
                        volumes.get("", volumeOf(gone)).ifPresent(this::enqueueUsersOfDisk);
                    }
                });
    }

    private void enqueueUsersOfDisk(KubeObject volume) {
        sameDisk(volume)
                .flatMap(each -> each.asVolume().claim().stream())
                .forEach(this::enqueueUsers);
    }

    private void enqueueUsers(NamespacedName claim) {
        pods.indexed(BY_CLAIM, claim.path()).forEach(this::enqueueNodeOf);
    }

    private void enqueueNodeOf(KubeObject object) {
        if (!nodeOf(object).isEmpty()) {
            controller.enqueue(new NamespacedName("", nodeOf(object)));
        }
    }

    private void sync(NamespacedName key) {
        Optional<KubeObject> node = nodes.get(key);
        if (node.isPresent() && node.get().annotation(MANAGED).isEmpty()) {
            return;
        }
        Map<String, Use> needed = needed(key.name());
        Set<String> attached = new HashSet<>();
        List<KubeObject> surplus = new ArrayList<>();
        for (KubeObject each : attachments.indexed(BY_NODE, key.name())) {
            boolean stays = needed.containsKey(each.name()) || !isOwn(each);
            if (stays || each.isTerminating()) {
                unneededSince.remove(each.uid());
            }
            if (each.isTerminating()) {
                continue;
            }
            if (!stays && mayDetach(each, key, node)) {
                surplus.add(each);
            } else if (each.status().path("attached").asBoolean()) {
                attached.add(each.name());
            }
        }
        // This write comes first. It fails if the kubelet has begun to use a volume meanwhile.
        node.ifPresent(found -> report(found, needed, attached));
        surplus.forEach(client::delete);
        needed.forEach((name, use) -> {
            if (node.isPresent() && attachments.get("", name).isEmpty()) {
                attach(name, use);
            }
        });
    }

    /// By the name of the attachment.
    private Map<String, Use> needed(String node) {
        Map<String, Use> needed = new TreeMap<>();
        for (KubeObject pod : pods.indexed(ObjectIndex.NODE_NAME, node)) {
            if (!pod.asPod().isTerminal()) {
                pod.asPod()
                        .volumes()
                        .valueStream()
                        .flatMap(entry -> boundVolume(pod, entry).stream())
                        .filter(this::needsAttachment)
                        .forEach(volume ->
                                needed.put(
                                        attachmentName(uniqueName(volume), node),
                                        new Use(pod, volume)));
            }
        }
        return needed;
    }

    /// The volume has to name the claim too, because anyone's claim can name any volume.
    private Optional<KubeObject> boundVolume(KubeObject pod, JsonNode entry) {
        return pod.asPod()
                .claimName(entry)
                .flatMap(name -> claims.get(pod.namespace(), name))
                .filter(claim -> !entry.has("ephemeral") || claim.isControlledBy(pod))
                .flatMap(claim ->
                        volumes.get("", claim.asClaim().volumeName())
                                .filter(volume ->
                                        volume.asVolume().claimUid().equals(claim.uid())));
    }

    private boolean needsAttachment(KubeObject volume) {
        return isCsi(volume)
                && drivers.get("", driverOf(volume))
                        .map(driver -> driver.spec().path("attachRequired").asBoolean(true))
                        .orElse(true);
    }

    /// False for those of users, and for those of kube-controller-manager for in-tree volumes.
    private boolean isOwn(KubeObject attachment) {
        return OWN_NAME.matcher(attachment.name()).matches()
                && !volumeOf(attachment).isEmpty()
                && volumes.get("", volumeOf(attachment))
                        .map(AttachDetachController::isCsi)
                        .orElse(true);
    }

    private boolean mayDetach(
            KubeObject attachment, NamespacedName key, Optional<KubeObject> node) {
        Instant since = unneededSince.computeIfAbsent(attachment.uid(), _ -> context.now());
        if (node.isPresent()) {
            boolean mounted =
                    TextList.of(node.get().status().path("volumesInUse")).stream()
                            .anyMatch(each ->
                                    attachmentName(each, key.name()).equals(attachment.name()));
            if (!mounted || Taint.isOutOfService(node.get())) {
                return true;
            }
            if (node.get().asNode().ready().isTrue()) {
                return false;
            }
        }
        return controller.dueOrRequeue(key, since.plus(UNMOUNT_WAIT));
    }

    private void report(KubeObject node, Map<String, Use> needed, Set<String> attached) {
        Map<String, String> before = new HashMap<>();
        for (JsonNode each : node.status().path("volumesAttached")) {
            before.put(each.path("name").asText(), each.path("devicePath").asText());
        }
        Map<String, String> devices = new TreeMap<>(before);
        needed.values().forEach(use -> devices.putIfAbsent(uniqueName(use.volume()), ""));
        devices.keySet()
                .removeIf(each ->
                        each.startsWith(CSI)
                                && !attached.contains(attachmentName(each, node.name())));
        if (!devices.equals(before)) {
            ObjectNode status = node.copyOfStatus();
            ArrayNode list = status.putArray("volumesAttached");
            devices.forEach(
                    (name, path) -> list.addObject().put("name", name).put("devicePath", path));
            client.updateStatus(node, status);
        }
    }

    private void attach(String name, Use use) {
        KubeObject volume = use.volume();
        List<String> modes = TextList.of(volume.spec().path("accessModes"));
        boolean shared = modes.contains("ReadWriteMany") || modes.contains("ReadOnlyMany");
        if (!shared
                && sameDisk(volume)
                        .anyMatch(each -> !attachments.indexed(BY_VOLUME, each.name()).isEmpty())) {
            String message =
                    "Multi-Attach error for volume \""
                            + volume.name()
                            + "\" Volume is still attached to another node";
            context.events(client, NAME).warning(use.pod(), "FailedAttachVolume", message);
            return;
        }
        ObjectNode attachment = ATTACHMENT.newObject("", name);
        attachment
                .putObject("spec")
                .put("attacher", driverOf(volume))
                .put("nodeName", nodeOf(use.pod()))
                .putObject("source")
                .put("persistentVolumeName", volume.name());
        client.createIfAbsent(ATTACHMENT, attachment);
    }

    /// Several volumes may have one handle.
    private Stream<KubeObject> sameDisk(KubeObject volume) {
        return volumes.indexed(BY_UNIQUE_NAME, uniqueName(volume)).stream();
    }

    /// The name under which the kubelet looks for the attachment; empty unless the volume is CSI.
    private static String attachmentName(String uniqueName, String node) {
        int caret = uniqueName.indexOf('^');
        if (!uniqueName.startsWith(CSI) || caret < 0) {
            return "";
        }
        String driver = uniqueName.substring(CSI.length(), caret);
        return "csi-" + Digests.sha256Hex(uniqueName.substring(caret + 1) + driver + node);
    }

    private static String uniqueName(KubeObject volume) {
        return CSI + driverOf(volume) + "^" + volume.spec().at("/csi/volumeHandle").asText();
    }

    private static boolean isCsi(KubeObject volume) {
        return volume.spec().has("csi");
    }

    private static String driverOf(KubeObject volume) {
        return volume.spec().at("/csi/driver").asText();
    }

    private static String volumeOf(KubeObject attachment) {
        return attachment.spec().at("/source/persistentVolumeName").asText();
    }

    private static String nodeOf(KubeObject podOrAttachment) {
        return podOrAttachment.spec().path("nodeName").asText();
    }
}

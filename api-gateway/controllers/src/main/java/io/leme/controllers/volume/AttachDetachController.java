package io.leme.controllers.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.digest.Digests;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.placement.Taint;
import io.leme.machinery.view.ClaimPhase;
import io.leme.machinery.workqueue.IndependentSteps;
import io.leme.machinery.workqueue.ParallelRequests;
import java.time.Duration;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keeps a VolumeAttachment for each CSI volume that the pods of a node need, and lists the
/// attached ones in the node's `volumesAttached`, for which its kubelet waits. Its keys are nodes.
///
/// A node's status knows a volume by its *unique name*, `kubernetes.io/csi/DRIVER^HANDLE`.
///
/// Threads: several nodes are synced at once.
public final class AttachDetachController {
    static final ApiKind ATTACHMENT =
            ApiKind.v1("storage.k8s.io", "VolumeAttachment", "volumeattachments");

    private static final int WORKERS = 2;
    private static final String NAME = "attachdetach-controller";
    private static final String MANAGED = "volumes.kubernetes.io/controller-managed-attach-detach";
    private static final String CSI = "kubernetes.io/csi/";
    private static final Pattern OWN_NAME = Pattern.compile("csi-[0-9a-f]{64}");

    /// How long a node that has failed or is gone gets to unmount a volume, as in Kubernetes.
    private static final Duration UNMOUNT_WAIT = Duration.ofMinutes(6);

    private static final ObjectIndex BY_UNIQUE_NAME =
            ObjectIndex.where(AttachDetachController::isCsi, AttachDetachController::uniqueName);

    private final ControllerContext context;
    private final ApiClient client;
    private final Informer nodes;
    private final Informer pods;
    private final Informer claims;
    private final Informer volumes;
    private final Informer drivers;
    private final Informer attachments;
    private final Controller controller;

    private final boolean disableForceDetachOnTimeout;

    /// By the name of the node, while it has attachments or needs some.
    private final Map<String, NodeHistory> histories = new ConcurrentHashMap<>();

    /// The node that may attach a volume that is not shared, by unique name. It keeps two nodes
    /// from both finding the volume free.
    private final Map<String, String> holders = new ConcurrentHashMap<>();

    /// The last `volumesInUse` of the deleted nodes that have attachments.
    private final Map<String, List<String>> lastInUse = new ConcurrentHashMap<>();

    /// A volume, and one of the pods that need it.
    private record Use(KubeObject pod, KubeObject volume) {}

    /// What the last sync of a node has found.
    ///
    /// @param needed by the name of the attachment
    /// @param unneededSince by the uid of the attachment
    private record NodeHistory(
            Map<String, List<Use>> needed, Map<String, MonotonicTime> unneededSince) {
        static final NodeHistory EMPTY = new NodeHistory(Map.of(), Map.of());
    }

    private AttachDetachController(ControllerContext context, boolean disableForceDetachOnTimeout) {
        this.disableForceDetachOnTimeout = disableForceDetachOnTimeout;
        this.context = context;
        this.client = context.clientOf(NAME);
        this.nodes = context.informer(ApiKind.NODE);
        this.pods = context.informer(ApiKind.POD);
        this.claims = context.informer(ApiKind.VOLUME_CLAIM);
        this.volumes = context.informer(ApiKind.VOLUME);
        this.drivers = context.informer(ApiKind.CSI_DRIVER);
        this.attachments = context.informer(ATTACHMENT);
        this.controller = context.controller(NAME, WORKERS, this::sync);
    }

    /// @param disableForceDetachOnTimeout whether a mounted volume is taken only from a node that
    ///   is out of service
    public static void register(ControllerContext context, boolean disableForceDetachOnTimeout) {
        new AttachDetachController(context, disableForceDetachOnTimeout).watch();
    }

    private void watch() {
        context.listen(
                nodes,
                change -> {
                    if (change instanceof InformerEvent.Deleted(KubeObject node)) {
                        lastInUse.put(node.name(), inUse(node));
                    } else {
                        lastInUse.remove(change.object().name());
                    }
                    controller.enqueue(change.object().key());
                });
        controller.watchRelated(drivers, _ -> nodes.all());
        context.listen(
                pods,
                change -> {
                    if (change.object().asPod().claimNames().findAny().isPresent()) {
                        enqueueNodeOf(change.object());
                    }
                });
        context.listen(claims, change -> enqueueUsers(change.object().key()));
        context.listen(volumes, change -> enqueueUsersOfDisk(uniqueName(change.object())));
        context.listen(
                attachments,
                change -> {
                    enqueueNodeOf(change.object());
                    if (change instanceof InformerEvent.Deleted(KubeObject gone)) {
                        diskOf(gone)
                                .ifPresentOrElse(
                                        this::enqueueUsersOfDisk,
                                        () -> controller.enqueueAll(nodes.all()));
                    }
                });
    }

    /// Several volumes may have one unique name.
    private void enqueueUsersOfDisk(String uniqueName) {
        Informer.ignoringUnreadable(() -> volumes.indexed(BY_UNIQUE_NAME, uniqueName))
                .forEach(volume -> volume.asVolume().claim().ifPresent(this::enqueueUsers));
    }

    private void enqueueUsers(NamespacedName claim) {
        Informer.ignoringUnreadable(() -> pods.indexed(VolumeBindings.PODS_BY_CLAIM, claim.path()))
                .forEach(this::enqueueNodeOf);
    }

    private void enqueueNodeOf(KubeObject object) {
        if (!nodeOf(object).isEmpty()) {
            controller.enqueue(new NamespacedName("", nodeOf(object)));
        }
    }

    private void sync(NamespacedName key) {
        Optional<KubeObject> node = nodes.get(key);
        List<KubeObject> present = attachments.indexed(ObjectIndex.NODE_NAME, key.name());
        NodeHistory history = Informer.ignoringUnreadable(() -> observe(key.name(), present));
        if (node.isPresent() && node.get().annotation(MANAGED).isEmpty()) {
            return;
        }
        var steps = new IndependentSteps();
        List<KubeObject> surplus = new ArrayList<>();
        steps.runEach(
                present,
                each -> {
                    MonotonicTime since = history.unneededSince().get(each.uid());
                    if (since != null && isSurplus(each, since)) {
                        surplus.add(each);
                    }
                });
        Set<String> attached =
                present.stream()
                        .filter(each ->
                                !each.isTerminating()
                                        && !surplus.contains(each)
                                        && each.status().path("attached").asBoolean())
                        .map(KubeObject::name)
                        .collect(Collectors.toSet());
        List<Runnable> writes = new ArrayList<>();
        steps.run(() -> {
            // This write comes first. It fails if the kubelet has begun to use a volume meanwhile.
            node.ifPresent(found -> report(found, history.needed(), attached));
            surplus.forEach(each -> writes.add(() -> client.delete(each)));
        });
        if (node.isPresent()) {
            steps.runEach(
                    history.needed().entrySet(),
                    each -> {
                        if (mayAttach(each.getKey(), each.getValue())) {
                            writes.add(() -> attach(each.getKey(), each.getValue().getFirst()));
                        }
                    });
        }
        ParallelRequests.send(writes, Runnable::run);
        steps.finish();
    }

    /// Notes which attachments a node needs, and lets go of the other volumes.
    private NodeHistory observe(String node, List<KubeObject> present) {
        NodeHistory before = histories.getOrDefault(node, NodeHistory.EMPTY);
        var now = new NodeHistory(needed(node), new HashMap<>());
        for (KubeObject each : present) {
            if (!each.isTerminating() && !now.needed().containsKey(each.name())) {
                now.unneededSince()
                        .put(
                                each.uid(),
                                before.unneededSince()
                                        .getOrDefault(each.uid(), context.monotonic()));
            }
        }
        before.needed()
                .forEach((name, uses) -> {
                    String disk = uniqueName(uses.getFirst().volume());
                    if (!now.needed().containsKey(name) && holders.remove(disk, node)) {
                        enqueueUsersOfDisk(disk);
                    }
                });
        if (present.isEmpty() && now.needed().isEmpty()) {
            histories.remove(node);
            lastInUse.remove(node);
        } else {
            histories.put(node, now);
        }
        return now;
    }

    /// By the name of the attachment. A pod keeps a volume also if its claim is deleted or lost.
    private Map<String, List<Use>> needed(String node) {
        Set<String> live = new HashSet<>();
        List<Use> uses = new ArrayList<>();
        for (KubeObject pod : pods.indexed(ObjectIndex.NODE_NAME, node)) {
            if (!VolumeBindings.isDoneWithVolumes(pod)) {
                live.add(pod.uid());
                boundVolumes(pod).forEach(volume -> uses.add(new Use(pod, volume)));
            }
        }
        histories.getOrDefault(node, NodeHistory.EMPTY).needed().values().forEach(uses::addAll);
        Map<String, List<Use>> needed = new TreeMap<>();
        for (Use use : uses) {
            if (live.contains(use.pod().uid()) && needsAttachment(use.volume())) {
                List<Use> users =
                        needed.computeIfAbsent(
                                attachmentName(uniqueName(use.volume()), node),
                                _ -> new ArrayList<>());
                if (users.stream().noneMatch(each -> each.pod().uid().equals(use.pod().uid()))) {
                    users.add(use);
                }
            }
        }
        return needed;
    }

    private Stream<KubeObject> boundVolumes(KubeObject pod) {
        JsonNode entries = pod.asPod().volumes();
        return entries.valueStream().flatMap(entry -> boundVolume(pod, entry).stream());
    }

    /// The volume has to name the claim too, because anyone's claim can name any volume.
    private Optional<KubeObject> boundVolume(KubeObject pod, JsonNode entry) {
        return pod.asPod()
                .claimName(entry)
                .flatMap(name -> claims.get(pod.namespace(), name))
                .filter(claim -> claim.asClaim().is(ClaimPhase.BOUND))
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

    /// Looks at the pods again, which fails if one of them or of their claims can't be read. Then
    /// it reads the node from the server, because the informer may not show a new mount yet.
    private boolean isSurplus(KubeObject attachment, MonotonicTime unneededSince) {
        var node = new NamespacedName("", nodeOf(attachment));
        return isOwn(attachment)
                && mayDetach(attachment, nodes.get(node), unneededSince)
                && !needed(node.name()).containsKey(attachment.name())
                && mayDetach(attachment, client.find(ApiKind.NODE, node), unneededSince);
    }

    /// A node that was gone before the start may have mounted anything.
    private boolean mayDetach(
            KubeObject attachment, Optional<KubeObject> node, MonotonicTime unneededSince) {
        String name = nodeOf(attachment);
        List<String> inUse = node.isPresent() ? inUse(node.get()) : lastInUse.get(name);
        boolean mounted =
                inUse == null || inUse.stream().anyMatch(disk -> attaches(attachment, disk));
        if (!mounted || node.filter(AttachDetachController::isOutOfService).isPresent()) {
            return true;
        }
        return !disableForceDetachOnTimeout
                && node.filter(found -> found.asNode().ready().isTrue()).isEmpty()
                && controller.dueOrRequeue(
                        new NamespacedName("", name), unneededSince.plus(UNMOUNT_WAIT));
    }

    /// The taint is the operator's word, and counts before the node's silence is noticed.
    private static boolean isOutOfService(KubeObject node) {
        return Taint.ofNode(node).stream()
                .anyMatch(each -> each.key().equals("node.kubernetes.io/out-of-service"));
    }

    private static List<String> inUse(KubeObject node) {
        return TextList.of(node.status().path("volumesInUse"));
    }

    private void report(KubeObject node, Map<String, List<Use>> needed, Set<String> attached) {
        Map<String, String> before = new HashMap<>();
        for (JsonNode each : node.status().path("volumesAttached")) {
            before.put(each.path("name").asText(), each.path("devicePath").asText());
        }
        Map<String, String> devices = new TreeMap<>(before);
        needed.values()
                .forEach(uses -> devices.putIfAbsent(uniqueName(uses.getFirst().volume()), ""));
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

    /// Tells the pods what keeps their volume from being attached.
    private boolean mayAttach(String name, List<Use> uses) {
        Use use = uses.getFirst();
        KubeObject volume = use.volume();
        String node = nodeOf(use.pod());
        Optional<KubeObject> present = attachments.get("", name);
        if (present.isPresent()) {
            holders.putIfAbsent(uniqueName(volume), node);
            String error = present.get().status().at("/attachError/message").asText();
            if (!error.isEmpty()) {
                warn(
                        uses,
                        "AttachVolume.Attach failed for volume \"%s\" : %s"
                                .formatted(volume.name(), error));
            }
            return false;
        }
        if (boundVolumes(use.pod()).noneMatch(bound -> bound.uid().equals(volume.uid()))) {
            // The volume may belong to another claim by now.
            return false;
        }
        List<String> modes = TextList.of(volume.spec().path("accessModes"));
        boolean shared = modes.contains("ReadWriteMany") || modes.contains("ReadOnlyMany");
        if (!shared && !hold(uniqueName(volume), node)) {
            String message =
                    "Multi-Attach error for volume \""
                            + volume.name()
                            + "\" Volume is still attached to another node";
            warn(uses, message);
            return false;
        }
        return true;
    }

    private void warn(List<Use> uses, String message) {
        uses.forEach(each ->
                context.events(client, NAME).warning(each.pod(), "FailedAttachVolume", message));
    }

    private void attach(String name, Use use) {
        KubeObject volume = use.volume();
        ObjectNode attachment = ATTACHMENT.newObject("", name);
        attachment
                .putObject("spec")
                .put("attacher", driverOf(volume))
                .put("nodeName", nodeOf(use.pod()))
                .putObject("source")
                .put("persistentVolumeName", volume.name());
        client.createIfAbsent(ATTACHMENT, attachment);
    }

    /// Takes a disk for a node, unless another has it. The second look finds an attachment that an
    /// earlier holder has made meanwhile.
    private boolean hold(String disk, String node) {
        return !isAttachedElsewhere(disk, node)
                && holders.computeIfAbsent(disk, _ -> node).equals(node)
                && !isAttachedElsewhere(disk, node);
    }

    /// An attachment may outlive its volume, and then only its name tells its disk.
    private boolean isAttachedElsewhere(String disk, String node) {
        List<String> names =
                Informer.ignoringUnreadable(() -> volumes.indexed(BY_UNIQUE_NAME, disk)).stream()
                        .map(KubeObject::name)
                        .toList();
        return attachments.all().stream()
                .filter(each -> !nodeOf(each).equals(node))
                .anyMatch(each -> names.contains(volumeOf(each)) || attaches(each, disk));
    }

    /// Empty if the volume of the attachment is gone, or is another disk now.
    private Optional<String> diskOf(KubeObject attachment) {
        return volumes.get("", volumeOf(attachment))
                .map(AttachDetachController::uniqueName)
                .filter(disk -> attaches(attachment, disk));
    }

    private static boolean attaches(KubeObject attachment, String uniqueName) {
        return attachmentName(uniqueName, nodeOf(attachment)).equals(attachment.name());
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

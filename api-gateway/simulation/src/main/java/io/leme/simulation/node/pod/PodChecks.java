package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.view.ContainerView;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The checks that a kubelet makes on the way to the start of a container, apart from those of
/// images and of objects that are missing. Each returns the kubelet's message, or nothing if the
/// pod passes.
public final class PodChecks {
    private static final int MAX_HOSTNAME_CHARS = 63;
    private static final int MAX_FQDN_CHARS = 64;

    private final Informer configMaps;
    private final Informer secrets;
    private final Informer claims;

    public PodChecks(ControllerContext context) {
        this.configMaps = context.informer(ApiKind.CONFIG_MAP);
        this.secrets = context.informer(ApiKind.SECRET);
        this.claims = context.informer(ApiKind.VOLUME_CLAIM);
    }

    /// The pod as a kubelet's messages name it.
    public static String describe(KubeObject pod) {
        return pod.name() + "_" + pod.namespace() + "(" + pod.uid() + ")";
    }

    /// For the event `FailedMount`.
    public Optional<String> mountFailure(KubeObject pod) {
        return firstFailure(pod.asPod().volumes(), volume -> modeFailure(pod, volume))
                .or(() -> setUpFailure(pod, volume -> absentContainer(pod, volume)));
    }

    /// A claim for a block device can't be mounted, and one for a file system is no device.
    private Optional<String> modeFailure(KubeObject pod, JsonNode volume) {
        String name = volume.path("name").asText("");
        return pod.asPod()
                .claimName(volume)
                .flatMap(claim -> claims.get(pod.namespace(), claim))
                .map(claim -> claim.asClaim().volumeMode())
                .filter(mode -> isListed(pod, wrongList(mode), name))
                .map(mode ->
                        ("Unable to attach or mount volumes: unmounted volumes=[%1$s]: volume"
                                        + " %1$s has volumeMode %2$s, but is"
                                        + " specified in %3$s")
                                .formatted(name, mode, wrongList(mode)));
    }

    private static String wrongList(String volumeMode) {
        return volumeMode.equals("Block") ? "volumeMounts" : "volumeDevices";
    }

    /// The first failure of a volume that some container mounts; a kubelet skips the others.
    static Optional<String> setUpFailure(
            KubeObject pod, Function<JsonNode, Optional<String>> check) {
        for (JsonNode volume : pod.asPod().volumes()) {
            String name = volume.path("name").asText("");
            Optional<String> why =
                    check.apply(volume).filter(_ -> isListed(pod, "volumeMounts", name));
            if (why.isPresent()) {
                return Optional.of(
                        "MountVolume.SetUp failed for volume \"%s\" : %s"
                                .formatted(name, why.get()));
            }
        }
        return Optional.empty();
    }

    /// A kubelet skips a volume that no container mounts or uses as a device.
    public static boolean isUsed(KubeObject pod, JsonNode volume) {
        String name = volume.path("name").asText("");
        return isListed(pod, "volumeMounts", name) || isListed(pod, "volumeDevices", name);
    }

    private static boolean isListed(KubeObject pod, String list, String volume) {
        return ContainerView.all(pod.spec())
                .flatMap(container -> container.json().path(list).valueStream())
                .anyMatch(each -> each.path("name").asText("").equals(volume));
    }

    /// Checks each `resourceFieldRef` below `holder`.
    private static Optional<String> absentContainer(KubeObject pod, JsonNode holder) {
        return holder.findValues("resourceFieldRef").stream()
                .map(reference -> reference.path("containerName").asText(""))
                .filter(name -> !name.isEmpty())
                .filter(name ->
                        Stream.of("containers", "initContainers")
                                .flatMap(list -> pod.spec().path(list).valueStream())
                                .noneMatch(each -> each.path("name").asText("").equals(name)))
                .findFirst()
                .map(name -> "container " + name + " not found");
    }

    /// For the event `FailedCreatePodSandBox`: the kernel limits the length of a host's name.
    public static Optional<String> sandboxFailure(KubeObject pod) {
        JsonNode spec = pod.spec();
        String subdomain = spec.path("subdomain").asText("");
        if (!spec.path("setHostnameAsFQDN").asBoolean()
                || subdomain.isEmpty()
                || spec.path("hostNetwork").asBoolean()) {
            return Optional.empty();
        }
        String own = spec.path("hostname").asText("");
        String host = own.isEmpty() ? pod.name() : own;
        if (host.length() > MAX_HOSTNAME_CHARS) {
            host = host.substring(0, MAX_HOSTNAME_CHARS).replaceFirst("[-.]+$", "");
        }
        String fqdn = host + "." + subdomain + "." + pod.namespace() + ".svc.cluster.local";
        if (fqdn.length() <= MAX_FQDN_CHARS) {
            return Optional.empty();
        }
        return Optional.of(
                ("Failed to create pod sandbox: failed to construct FQDN from pod"
                                + " hostname and cluster domain, FQDN %s is too long (%d"
                                + " characters is the max, %d characters requested)")
                        .formatted(fqdn, MAX_FQDN_CHARS, fqdn.length()));
    }

    /// For the reason `CreateContainerConfigError`.
    public Optional<String> configFailure(KubeObject pod, JsonNode container) {
        return absentContainer(pod, container.path("env"))
                .or(() -> subPathFailure(pod, container))
                .or(() -> rootFailure(pod, container));
    }

    private Optional<String> subPathFailure(KubeObject pod, JsonNode container) {
        return SubPaths.expressions(container)
                .findAny()
                .flatMap(_ -> new SubPaths(pod, configMaps, secrets).failure(container));
    }

    /// Without `runAsUser` the image names the user, who is taken not to be root.
    private static Optional<String> rootFailure(KubeObject pod, JsonNode container) {
        if (!security(pod, container, "runAsNonRoot").asBoolean()
                || security(pod, container, "runAsUser").asLong(-1) != 0) {
            return Optional.empty();
        }
        return Optional.of(
                "container's runAsUser breaks non-root policy (pod: \"%s\", container: %s)"
                        .formatted(describe(pod), container.path("name").asText("")));
    }

    private static JsonNode security(KubeObject pod, JsonNode container, String field) {
        JsonNode own = container.path("securityContext");
        return (own.hasNonNull(field) ? own : pod.spec().path("securityContext")).path(field);
    }

    /// Why a probe or a hook can't be tried. Only the ports of the same container have names for
    /// it.
    public static Optional<String> portFailure(JsonNode container, JsonNode handler) {
        JsonNode port = handler.path(handler.has("httpGet") ? "httpGet" : "tcpSocket").path("port");
        return port.isTextual()
                        && new ContainerView(container)
                                .ports()
                                .noneMatch(each -> each.path("name").equals(port))
                ? Optional.of("port " + GoText.quoted(port.asText()) + " not found")
                : Optional.empty();
    }

    /// The failure of the first element that has one.
    public static Optional<String> firstFailure(
            JsonNode list, Function<JsonNode, Optional<String>> failure) {
        return list.valueStream().map(failure).flatMap(Optional::stream).findFirst();
    }
}

package io.leme.simulation.node;

import static io.leme.simulation.node.pod.PodChecks.firstFailure;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.view.ClaimPhase;
import io.leme.machinery.view.ClaimView;
import io.leme.simulation.node.assumed.AssumedObjects;
import io.leme.simulation.node.pod.PodChecks;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Finds the ConfigMaps, Secrets and claims that a pod needs and that are not there. The messages
/// are those of a kubelet.
///
/// Threads: any.
final class MissingReferences {
    /// The annotation of a pod or its namespace that lets the pod start although objects are
    /// missing. It is for those that a real container would create, and that are not assumed.
    private static final String IGNORE = SimulationKeys.PREFIX + "ignore-missing";

    private final Informer configMaps;
    private final Informer secrets;
    private final Informer claims;
    private final Informer namespaces;
    private final AssumedObjects assumed;

    MissingReferences(ControllerContext context, AssumedObjects assumed) {
        this.assumed = assumed;
        this.configMaps = context.informer(ApiKind.CONFIG_MAP);
        this.secrets = context.informer(ApiKind.SECRET);
        this.claims = context.informer(ApiKind.VOLUME_CLAIM);
        this.namespaces = context.informer(ApiKind.NAMESPACE);
    }

    /// The informers whose changes can let a waiting pod start.
    List<Informer> informers() {
        return List.of(configMaps, secrets, claims, namespaces);
    }

    Optional<String> mountFailure(KubeObject pod) {
        return firstFailure(pod.asPod().volumes(), volume -> volumeFailure(pod, volume))
                .filter(_ -> !ignores(pod));
    }

    Optional<String> environmentFailure(KubeObject pod, JsonNode container) {
        return firstFailure(
                        container.path("envFrom"),
                        from ->
                                absent(configMaps, pod, from.path("configMapRef"))
                                        .or(() -> absent(secrets, pod, from.path("secretRef"))))
                .or(() -> firstFailure(container.path("env"), each -> variableFailure(pod, each)));
    }

    boolean ignores(KubeObject pod) {
        return pod.annotation(IGNORE)
                .or(() ->
                        namespaces.get("", pod.namespace()).flatMap(own -> own.annotation(IGNORE)))
                .filter("true"::equals)
                .isPresent();
    }

    private Optional<String> volumeFailure(KubeObject pod, JsonNode volume) {
        if (!PodChecks.isUsed(pod, volume)) {
            return Optional.empty();
        }
        String name = volume.path("name").asText("");
        String claim = pod.asPod().claimName(volume).orElse("");
        if (!claim.isEmpty()) {
            return claimFailure(new NamespacedName(pod.namespace(), claim))
                    .map(why ->
                            "Unable to attach or mount volumes: unmounted volumes=[%s]: %s"
                                    .formatted(name, why));
        }
        return sourceFailure(pod, volume)
                .or(() ->
                        firstFailure(
                                volume.path("projected").path("sources"),
                                source -> sourceFailure(pod, source)))
                .map(why -> "MountVolume.SetUp failed for volume \"%s\" : %s".formatted(name, why));
    }

    private Optional<String> claimFailure(NamespacedName key) {
        Optional<KubeObject> claim = claims.get(key);
        if (claim.filter(MissingReferences::isBound).isPresent()) {
            return Optional.empty();
        }
        String why = claim.isPresent() ? "PVC is not bound" : "PVC does not exist";
        return Optional.of("error processing PVC " + key + ": " + why);
    }

    /// The annotation counts too: the binder writes it before the phase, and the scheduler binds
    /// the pod as soon as it sees it.
    private static boolean isBound(KubeObject claim) {
        return claim.asClaim().is(ClaimPhase.BOUND)
                || (!claim.asClaim().is(ClaimPhase.LOST)
                        && claim.annotation(ClaimView.BIND_COMPLETED).isPresent());
    }

    private Optional<String> sourceFailure(KubeObject pod, JsonNode source) {
        boolean secret = source.has("secret");
        Informer objects = secret ? secrets : configMaps;
        JsonNode reference = source.path(secret ? "secret" : "configMap");
        String text =
                secret
                        ? "references non-existent secret key: "
                        : "configmap references non-existent config key: ";
        return absent(objects, pod, reference)
                .or(() ->
                        firstFailure(
                                reference.path("items"),
                                item ->
                                        absentKey(objects, pod, reference, item)
                                                .map(key -> text + key)));
    }

    private Optional<String> variableFailure(KubeObject pod, JsonNode variable) {
        JsonNode from = variable.path("valueFrom");
        boolean secret = from.has("secretKeyRef");
        Informer objects = secret ? secrets : configMaps;
        JsonNode reference = from.path(secret ? "secretKeyRef" : "configMapKeyRef");
        return absent(objects, pod, reference)
                .or(() ->
                        absentKey(objects, pod, reference, reference)
                                .map(key ->
                                        "couldn't find key %s in %s %s/%s"
                                                .formatted(
                                                        key,
                                                        objects.kind().kind(),
                                                        pod.namespace(),
                                                        requiredName(reference))));
    }

    private Optional<String> absent(Informer objects, KubeObject pod, JsonNode reference) {
        String name = requiredName(reference);
        return name.isEmpty()
                        || objects.get(pod.namespace(), name).isPresent()
                        || isExcused(objects, pod, name)
                ? Optional.empty()
                : Optional.of(
                        "%s \"%s\" not found"
                                .formatted(objects.kind().kind().toLowerCase(Locale.ROOT), name));
    }

    /// @param holder has the field `key`
    private Optional<String> absentKey(
            Informer objects, KubeObject pod, JsonNode reference, JsonNode holder) {
        String key = holder.path("key").asText("");
        return objects.get(pod.namespace(), requiredName(reference))
                .map(KubeObject::tree)
                .filter(tree -> !tree.path("data").has(key))
                // A variable, whose reference holds the key itself, does not read binary data.
                .filter(tree -> reference.has("key") || !tree.path("binaryData").has(key))
                .filter(_ -> !isExcused(objects, pod, requiredName(reference)))
                .map(_ -> key);
    }

    private boolean isExcused(Informer objects, KubeObject pod, String name) {
        return ignores(pod)
                || assumed.excuses(objects.kind(), new NamespacedName(pod.namespace(), name));
    }

    /// The name of the object; empty if there is no reference, or if it is optional.
    private static String requiredName(JsonNode reference) {
        String name = reference.path("secretName").asText(reference.path("name").asText(""));
        return reference.path("optional").asBoolean() || name.equals(AssumedObjects.ROOT_CA)
                ? ""
                : name;
    }
}

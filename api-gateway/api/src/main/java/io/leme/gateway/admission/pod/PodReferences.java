package io.leme.gateway.admission.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.codec.text.JsonCursor;
import io.leme.machinery.codec.text.SourceText;
import io.leme.machinery.view.ContainerView;
import io.leme.machinery.view.PodView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The objects that a pod references in its namespace. The node authorizer lets the pod's kubelet
/// read them, so a kubelet may not create a pod with such references.
public record PodReferences(JsonNode pod) {
    private static final List<String> SECRETS_OF_VOLUMES =
            List.of(
                    "/azureFile/secretName",
                    "/cephfs/secretRef/name",
                    "/cinder/secretRef/name",
                    "/csi/nodePublishSecretRef/name",
                    "/flexVolume/secretRef/name",
                    "/iscsi/secretRef/name",
                    "/rbd/secretRef/name",
                    "/scaleIO/secretRef/name",
                    "/secret/secretName",
                    "/storageos/secretRef/name");

    public boolean isMirrorPod() {
        return PodAdmission.isMirror(pod);
    }

    public List<String> secrets() {
        return names(
                list("imagePullSecrets").map(each -> each.path("name")),
                inContainers("envFrom").map(each -> each.at("/secretRef/name")),
                keyVariables().map(each -> each.at("/valueFrom/secretKeyRef/name")),
                volumes().flatMap(volume -> SECRETS_OF_VOLUMES.stream().map(volume::at)),
                projections().map(each -> each.at("/secret/name")));
    }

    public List<String> configMaps() {
        return names(
                inContainers("envFrom").map(each -> each.at("/configMapRef/name")),
                keyVariables().map(each -> each.at("/valueFrom/configMapKeyRef/name")),
                volumes().map(each -> each.at("/configMap/name")),
                projections().map(each -> each.at("/configMap/name")));
    }

    public List<String> volumeClaims() {
        return new PodView(pod).claimNames().toList();
    }

    public List<String> resourceClaims() {
        return names(
                list("resourceClaims").flatMap(this::resourceClaim),
                Stream.of(pod.at("/status/extendedResourceClaimStatus/resourceClaimName")));
    }

    /// The name of a claim that is made from a template is in the pod's status.
    private Stream<JsonNode> resourceClaim(JsonNode claim) {
        if (claim.hasNonNull("resourceClaimName")) {
            return Stream.of(claim.path("resourceClaimName"));
        }
        return pod.at("/status/resourceClaimStatuses")
                .valueStream()
                .filter(each -> each.path("name").equals(claim.path("name")))
                .limit(1)
                .map(each -> each.path("resourceClaimName"));
    }

    public Stream<JsonNode> volumes() {
        return list("volumes");
    }

    /// The sources of all projected volumes.
    public Stream<JsonNode> projections() {
        return volumes().flatMap(volume -> volume.at("/projected/sources").valueStream());
    }

    private Stream<JsonNode> inContainers(String list) {
        return ContainerView.all(pod.path("spec"))
                .flatMap(container -> container.json().path(list).valueStream());
    }

    /// The variables that may take their value from a key of a secret or a config map.
    private Stream<JsonNode> keyVariables() {
        return ContainerView.all(pod.path("spec"))
                .map(container -> container.json().path("env"))
                .filter(PodReferences::mayRefer)
                .flatMap(JsonNode::valueStream)
                .filter(PodReferences::mayRefer);
    }

    /// False if the text of a part of an environment is at hand, and has no field whose name ends
    /// with `KeyRef`, with or without escapes. Most variables are never parsed that way.
    private static boolean mayRefer(JsonNode part) {
        SourceText source = SourceText.of(part);
        if (source == null) {
            return true;
        }
        JsonCursor start = source.cursor();
        var text =
                new String(
                        start.text(),
                        start.position(),
                        source.length(),
                        StandardCharsets.ISO_8859_1);
        return text.contains("KeyRef\"") || text.contains("\\u");
    }

    private Stream<JsonNode> list(String field) {
        return pod.path("spec").path(field).valueStream();
    }

    @SafeVarargs
    private static List<String> names(Stream<JsonNode>... places) {
        List<String> names = new ArrayList<>();
        for (Stream<JsonNode> place : places) {
            place.map(each -> each.asText("")).filter(name -> !name.isEmpty()).forEach(names::add);
        }
        return names;
    }
}

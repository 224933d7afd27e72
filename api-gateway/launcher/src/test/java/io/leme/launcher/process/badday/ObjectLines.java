package io.leme.launcher.process.badday;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes each object of a story by a line, which has all that is compared.
record ObjectLines(StoryObjects objects) {
    List<String> all() {
        return objects.all().filter(each -> !isUndefined(each)).map(this::of).sorted().toList();
    }

    /// Kubernetes creates the revision of a terminating StatefulSet again if it syncs the set after
    /// the collector has come.
    private boolean isUndefined(KubeObject object) {
        return object.kind().equals(ApiKind.CONTROLLER_REVISION)
                && objects.of(ApiKind.STATEFUL_SET)
                        .anyMatch(set -> set.isTerminating() && object.isControlledBy(set));
    }

    String of(KubeObject object) {
        List<String> words = new ArrayList<>(List.of(objects.id(object)));
        if (object.isTerminating()) {
            // Which references are left depends on the order in which the owners went.
            words.add("terminating");
        } else {
            words.add(
                    list(
                            "of",
                            object.metadata()
                                    .path("ownerReferences")
                                    .valueStream()
                                    .map(objects::id)));
        }
        words.add(
                list(
                        "held",
                        object.meta().finalizers().stream()
                                .filter(each ->
                                        object.isTerminating() || !each.contains("kubernetes.io"))
                                .map(ObjectLines::lastPart)));
        words.addAll(details(object));
        words.removeIf(String::isEmpty);
        return String.join(" ", words);
    }

    private List<String> details(KubeObject object) {
        JsonNode spec = object.spec();
        String phase = object.status().path("phase").asText();
        return switch (object.kind().kind()) {
            case "Pod" -> pod(object);
            case "Node" ->
                    List.of(
                            list(
                                    "taints",
                                    spec.path("taints")
                                            .valueStream()
                                            .map(each ->
                                                    lastPart(each.path("key").asText())
                                                            + ":"
                                                            + each.path("effect").asText())));
            case "PersistentVolumeClaim" -> List.of(phase, name("to", spec.path("volumeName")));
            case "PersistentVolume" ->
                    List.of(
                            spec.path("persistentVolumeReclaimPolicy").asText(),
                            phase,
                            spec.has("claimRef") ? "to=" + objects.id(spec.path("claimRef")) : "");
            case "VolumeAttachment" ->
                    List.of(
                            name("volume", spec.at("/source/persistentVolumeName")),
                            name("on", spec.path("nodeName")));
            case "Job" ->
                    Stream.of("Complete", "Failed", "Suspended")
                            .filter(type ->
                                    !object.isTerminating() && object.condition(type).isTrue())
                            .toList();
            case "PodDisruptionBudget" ->
                    List.of("allows=" + object.status().path("disruptionsAllowed").asInt());
            default -> List.of();
        };
    }

    /// A terminating pod shows no phase, because the pod collector sets it at a time of its own.
    private List<String> pod(KubeObject pod) {
        String phase = pod.asPod().isReady() ? "Ready" : pod.status().path("phase").asText();
        return List.of(
                pod.spec().at("/containers/0/image").asText(),
                name("on", pod.spec().path("nodeName")),
                pod.isTerminating() ? "" : phase);
    }

    private String name(String label, JsonNode name) {
        return list(label, Stream.of(objects.shorten(name.asText())));
    }

    private static String list(String label, Stream<String> values) {
        String joined = values.sorted().collect(Collectors.joining(","));
        return joined.isEmpty() ? "" : label + "=" + joined;
    }

    private static String lastPart(String key) {
        return key.substring(key.indexOf('/') + 1);
    }
}

package io.leme.controllers.statefulset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.owner.PodControl;
import io.leme.controllers.owner.RevisionData;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.PodPhase;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/// Creates, repairs and deletes the pods of StatefulSets, and records the events for it.
record StatefulPods(ApiClient client, EventRecorder events, StatefulClaims claims) {

    /// Creates a pod and its claims, unless the claims of an earlier pod have yet to go.
    ///
    /// @param podRefused shared by the creations of a sync. Once it is set, a pod gets its claims
    ///   only by [#repair], so that no volumes are provisioned for a set whose pods are all
    ///   refused.
    void create(StatefulSet set, long ordinal, KubeObject revision, AtomicBoolean podRefused) {
        String name = set.podName(ordinal);
        if (claims.awaitGarbageCollection(set, ordinal)) {
            return;
        }
        request(
                set,
                "Create",
                name,
                () -> {
                    claims.requireNoneTerminating(set, ordinal);
                    if (!podRefused.get()) {
                        claims.createMissing(set, ordinal);
                    }
                    try {
                        client.create(ApiKind.POD, newPod(set, ordinal, revision));
                    } catch (ApiException refused) {
                        if (!refused.is(StatusReason.ALREADY_EXISTS)) {
                            podRefused.set(true);
                            // The claims go with the set also if their pod never comes.
                            claims.applyRetentionPolicy(
                                    set,
                                    new KubeObject(ApiKind.POD, newPod(set, ordinal, revision)));
                        }
                        throw refused;
                    }
                });
        claims.reportForeignControllers(set, ordinal);
    }

    /// Restores the labels of a pod's identity, and the claims that a pending pod waits for.
    void repair(StatefulSet set, KubeObject pod) {
        long ordinal = StatefulSet.ordinal(pod);
        if (pod.asPod().is(PodPhase.PENDING) && !pod.isTerminating()) {
            claims.createMissing(set, ordinal);
        }
        if (!pod.name().equals(pod.label(StatefulSet.POD_NAME_LABEL))) {
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            putIdentity(patch, set, ordinal);
            request(set, "Update", pod.name(), () -> client.patch(pod, "", patch));
        }
        if (!set.mountsClaims(pod)) {
            failed(set, "Update", pod.name(), "it lacks a claim of the set, and must be deleted");
        }
    }

    void delete(StatefulSet set, KubeObject pod) {
        request(set, "Delete", pod.name(), () -> client.delete(pod));
    }

    private static ObjectNode newPod(StatefulSet set, long ordinal, KubeObject revision) {
        ObjectNode pod = PodControl.podFrom(set.object(), RevisionData.template(revision));
        ObjectMeta.of(pod).set("name", set.podName(ordinal));
        putIdentity(pod, set, ordinal).put(StatefulSet.REVISION_LABEL, revision.name());
        ObjectNode spec = pod.withObjectProperty("spec");
        spec.put("hostname", set.podName(ordinal));
        spec.put("subdomain", set.object().spec().path("serviceName").asText(""));
        spec.set("volumes", volumes(set, ordinal, spec.path("volumes")));
        return pod;
    }

    /// @return the labels of the pod
    private static ObjectNode putIdentity(ObjectNode pod, StatefulSet set, long ordinal) {
        return pod.withObject("/metadata/labels")
                .put(StatefulSet.POD_NAME_LABEL, set.podName(ordinal))
                .put(StatefulSet.INDEX_LABEL, Long.toString(ordinal));
    }

    /// A volume for each claim, and then those of the template that have other names.
    private static ArrayNode volumes(StatefulSet set, long ordinal, JsonNode ofTemplate) {
        Map<String, JsonNode> byName = new LinkedHashMap<>();
        for (JsonNode claimTemplate : set.claimTemplates()) {
            String name = claimTemplate.at("/metadata/name").asText("");
            ObjectNode volume = JsonNodeFactory.instance.objectNode().put("name", name);
            volume.putObject("persistentVolumeClaim")
                    .put("claimName", set.claimPrefix(claimTemplate) + ordinal);
            byName.put(name, volume);
        }
        ofTemplate.forEach(volume -> byName.putIfAbsent(volume.path("name").asText(""), volume));
        return JsonNodeFactory.instance.arrayNode().addAll(byName.values());
    }

    private void request(StatefulSet set, String verb, String pod, Runnable request) {
        try {
            request.run();
        } catch (ApiException refused) {
            if (!refused.is(StatusReason.ALREADY_EXISTS)) {
                failed(set, verb, pod, refused.status().message());
            }
            throw refused;
        }
        events.normal(set.object(), "Successful" + verb, action(set, verb, pod) + " successful");
    }

    private void failed(StatefulSet set, String verb, String pod, String error) {
        events.warning(
                set.object(), "Failed" + verb, action(set, verb, pod) + " failed error: " + error);
    }

    private static String action(StatefulSet set, String verb, String pod) {
        return verb + " Pod " + pod + " in StatefulSet " + set.object().name();
    }
}

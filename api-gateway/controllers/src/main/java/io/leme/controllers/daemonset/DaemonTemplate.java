package io.leme.controllers.daemonset;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.owner.PodControl;
import io.leme.controllers.owner.Revisions;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.placement.Operator;
import io.leme.machinery.placement.RequiredNodeAffinity;
import io.leme.machinery.placement.Taint;
import io.leme.machinery.placement.Tolerations;
import io.leme.machinery.view.TaintEffect;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The pod template of a set with the tolerations that all daemon pods get. It tells on which nodes
/// they belong, and makes them.
final class DaemonTemplate {
    static final String HASH_LABEL = "controller-revision-hash";

    private static final String GENERATION_LABEL = "pod-template-generation";
    private static final String GENERATION_ANNOTATION = "deprecated.daemonset.template.generation";
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    private final KubeObject set;
    private final ObjectNode template;
    private final String nodeName;
    private final RequiredNodeAffinity affinity;
    private final Tolerations tolerations;
    private final String hash;
    private final Set<String> updatedHashes;
    private final Optional<String> generation;

    /// Whether a node should run a pod of the set.
    enum Fit {
        /// The node should have a pod.
        WANTED,
        /// The node gets no new pod because of a `NoSchedule` taint, but keeps one that it has.
        TOLERATED,
        /// The node must have no pod.
        EXCLUDED
    }

    DaemonTemplate(KubeObject set, Revisions revisions) {
        this.set = set;
        this.template = set.spec().path("template").deepCopy();
        ObjectNode spec = template.withObjectProperty("spec");
        addTolerations(spec);
        this.nodeName = spec.path("nodeName").asText("");
        this.affinity = RequiredNodeAffinity.of(spec);
        this.tolerations = Tolerations.of(spec);
        this.hash = hashOfRevision(revisions.latest());
        this.updatedHashes =
                revisions
                        .equalToLatest()
                        .map(DaemonTemplate::hashOfRevision)
                        .collect(Collectors.toSet());
        this.generation = set.annotation(GENERATION_ANNOTATION);
    }

    /// The hash that the pods of a revision carry.
    static String hashOfRevision(KubeObject revision) {
        return revision.labels().path(HASH_LABEL).asText(revision.name());
    }

    /// The node on which a pod runs or is to be scheduled; empty if it names none. Terms without a
    /// node name are skipped, because a webhook may have added them.
    static String targetNode(KubeObject pod) {
        if (pod.asPod().isScheduled()) {
            return pod.asPod().nodeName();
        }
        return RequiredNodeAffinity.of(pod.spec()).affinity().stream()
                .flatMap(selector -> selector.terms().stream())
                .flatMap(term -> term.nodeNames().stream())
                .flatMap(Set::stream)
                .findFirst()
                .orElse("");
    }

    Fit fit(KubeObject node) {
        if (!(nodeName.isEmpty() || nodeName.equals(node.name())) || !affinity.matches(node)) {
            return Fit.EXCLUDED;
        }
        List<Taint> taints = Taint.ofNode(node);
        if (tolerations.allowScheduling(taints)) {
            return Fit.WANTED;
        }
        return tolerations.allowRunning(taints) ? Fit.TOLERATED : Fit.EXCLUDED;
    }

    boolean isUpdated(KubeObject pod) {
        return updatedHashes.contains(pod.label(HASH_LABEL))
                || generation.filter(own -> own.equals(pod.label(GENERATION_LABEL))).isPresent();
    }

    ObjectNode newPod(String node) {
        ObjectNode pod = PodControl.podFrom(set, template);
        ObjectNode labels = pod.withObject("/metadata/labels").put(HASH_LABEL, hash);
        generation.ifPresent(own -> labels.put(GENERATION_LABEL, own));
        pod.withObject("/spec/affinity/nodeAffinity")
                .putObject(REQUIRED)
                .putArray("nodeSelectorTerms")
                .addObject()
                .putArray("matchFields")
                .addObject()
                .put("key", "metadata.name")
                .put("operator", Operator.IN.text())
                .putArray("values")
                .add(node);
        return pod;
    }

    private static void addTolerations(ObjectNode spec) {
        ArrayNode all = spec.withArrayProperty("tolerations");
        for (String key : List.of("not-ready", "unreachable")) {
            tolerate(all, key, TaintEffect.NO_EXECUTE);
        }
        for (String key :
                List.of("disk-pressure", "memory-pressure", "pid-pressure", "unschedulable")) {
            tolerate(all, key, TaintEffect.NO_SCHEDULE);
        }
        if (spec.path("hostNetwork").asBoolean()) {
            tolerate(all, "network-unavailable", TaintEffect.NO_SCHEDULE);
        }
    }

    /// Adds a toleration, or replaces one that differs only in `tolerationSeconds`.
    private static void tolerate(ArrayNode all, String key, TaintEffect effect) {
        ObjectNode wanted = all.objectNode().put("key", "node.kubernetes.io/" + key);
        wanted.put("operator", Operator.EXISTS.text()).put("effect", effect.text());
        for (int i = 0; i < all.size(); i++) {
            if (wanted.equals(all.get(i).<ObjectNode>deepCopy().without("tolerationSeconds"))) {
                all.set(i, wanted);
                return;
            }
        }
        all.add(wanted);
    }
}

package io.leme.controllers.deployment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.ObjectMeta;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The annotations in which ReplicaSets hold the history and the size of their Deployment.
final class RevisionAnnotations {
    static final String REVISION = "deployment.kubernetes.io/revision";

    /// The replicas of the Deployment when the ReplicaSet was last scaled.
    static final String DESIRED_REPLICAS = "deployment.kubernetes.io/desired-replicas";

    /// The same with the surge.
    static final String MAX_REPLICAS = "deployment.kubernetes.io/max-replicas";

    /// The numbers that a ReplicaSet had before it became current again.
    private static final String HISTORY = "deployment.kubernetes.io/revision-history";

    private static final int MAX_HISTORY_LENGTH = 2000;
    private static final Set<String> NOT_INHERITED =
            Set.of(
                    REVISION,
                    DESIRED_REPLICAS,
                    MAX_REPLICAS,
                    HISTORY,
                    "kubectl.kubernetes.io/last-applied-configuration",
                    "deprecated.deployment.rollback.to");

    private RevisionAnnotations() {}

    /// Copies the annotations of a Deployment, such as the change cause, to a ReplicaSet.
    static void inherit(ObjectNode set, KubeObject deployment) {
        Map<String, String> inherited = new TreeMap<>(deployment.meta().annotations());
        inherited.keySet().removeAll(NOT_INHERITED);
        inherited.forEach(of(set)::put);
    }

    /// Gives a ReplicaSet a new number, and adds its former one to its history.
    static void renumber(ObjectNode set, long number) {
        ObjectNode annotations = of(set);
        if (annotations.has(REVISION)) {
            String before = annotations.path(HISTORY).asText("");
            String history =
                    (before.isEmpty() ? "" : before + ",") + annotations.get(REVISION).asText();
            if (history.length() > MAX_HISTORY_LENGTH) {
                int cut = history.indexOf(',', history.length() - MAX_HISTORY_LENGTH - 1);
                history = cut < 0 ? "" : history.substring(cut + 1);
            }
            annotations.put(HISTORY, history);
        }
        annotations.put(REVISION, Long.toString(number));
    }

    /// Sets the size of a ReplicaSet, and notes for which size of the Deployment it was chosen.
    static void resize(ObjectNode set, int size, DeploymentSpec spec) {
        set.withObjectProperty("spec").put("replicas", size);
        of(set).put(DESIRED_REPLICAS, Integer.toString(spec.replicas()))
                .put(MAX_REPLICAS, Integer.toString(spec.maxReplicas()));
    }

    static ObjectNode of(ObjectNode object) {
        return ObjectMeta.of(object).writable().withObjectProperty("annotations");
    }
}

package io.leme.controllers.replicaset;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.StatusEdits;
import io.leme.controllers.owner.Deadlines;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.view.Condition;
import java.time.Instant;
import java.util.List;

/// Builds the status of a set at the end of a sync.
final class ReplicaStatus {
    private static final String FAILURE = "ReplicaFailure";

    private final KubeObject set;
    private final Instant now;
    private final ObjectNode status = JsonNodeFactory.instance.objectNode();

    ReplicaStatus(KubeObject set, Instant now) {
        this.set = set;
        this.now = now;
        status.put("observedGeneration", set.generation());
        StatusEdits.keepConditions(status, set);
        Condition.remove(status, FAILURE);
    }

    /// Keeps the first of a series of failures, because each message names another pod, and each
    /// write of the status would start another attempt without a pause.
    void failed(String reason, ApiException refused) {
        if (set.condition(FAILURE).isTrue()) {
            StatusEdits.keepConditions(status, set);
        } else {
            Condition.set(
                    status, Condition.of(FAILURE, true, reason, refused.status().message()), now);
        }
    }

    void count(ReplicaPods pods, Deadlines deadlines) {
        List<KubeObject> active = pods.active();
        var templateLabels = LabelSelector.ofLabels(set.spec().at("/template/metadata/labels"));
        int labeled = 0;
        int ready = 0;
        for (KubeObject pod : active) {
            labeled += pod.matches(templateLabels) ? 1 : 0;
            ready += pod.asPod().isReady() ? 1 : 0;
        }
        status.put("replicas", active.size());
        StatusEdits.putCount(status, "fullyLabeledReplicas", labeled);
        StatusEdits.putCount(status, "readyReplicas", ready);
        StatusEdits.putCount(status, "availableReplicas", deadlines.available(set, active).size());
        if (set.kind().equals(ApiKind.REPLICA_SET)) {
            status.put("terminatingReplicas", pods.terminating());
        }
    }

    ObjectNode toJson() {
        return status;
    }
}

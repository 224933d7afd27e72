package io.leme.controllers.informer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.view.Condition;
import java.time.Instant;

/// Edits of a status that several controllers need.
public final class StatusEdits {
    /// The condition of a pod that is about to be deleted because of a disruption.
    public static final String DISRUPTION_TARGET = "DisruptionTarget";

    private StatusEdits() {}

    /// Omits a count that is not positive, as the server omits a zero, so that an unchanged status
    /// equals the stored one.
    public static void putCount(ObjectNode status, String field, long count) {
        if (count > 0) {
            status.put(field, count);
        } else {
            status.remove(field);
        }
    }

    /// Copies the stored conditions of an object into a new status.
    public static void keepConditions(ObjectNode status, KubeObject object) {
        JsonFields.copy(object.status(), status, "conditions");
    }

    /// Sets `observedGeneration` in a status or a condition, if the object has a generation.
    public static ObjectNode putObservedGeneration(KubeObject object, ObjectNode target) {
        return object.generation() > 0
                ? target.set("observedGeneration", object.metadata().get("generation"))
                : target;
    }

    /// A copy of the status of an object, with a condition set.
    public static ObjectNode withCondition(KubeObject object, ObjectNode condition, Instant now) {
        ObjectNode status = object.copyOfStatus();
        Condition.set(status, condition, now);
        return status;
    }

    /// A strategic merge patch that sets a condition.
    public static ObjectNode conditionPatch(ObjectNode condition, Instant now) {
        ObjectNode patch = condition.objectNode();
        Condition.set(patch.putObject("status"), condition, now);
        return patch;
    }
}

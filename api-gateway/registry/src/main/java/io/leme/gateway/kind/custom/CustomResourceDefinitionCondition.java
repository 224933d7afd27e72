package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.ConditionStatus;
import java.time.Instant;
import java.util.List;

/// A condition in the status of a custom resource definition, with the reasons and messages of
/// kube-apiserver.
public record CustomResourceDefinitionCondition(
        String type, boolean status, String reason, String message) {
    static final CustomResourceDefinitionCondition NAMES_ACCEPTED =
            new CustomResourceDefinitionCondition(
                    "NamesAccepted", true, "NoConflicts", "no conflicts found");
    static final CustomResourceDefinitionCondition ESTABLISHED =
            new CustomResourceDefinitionCondition(
                    "Established",
                    true,
                    "InitialNamesAccepted",
                    "the initial names have been accepted");
    public static final CustomResourceDefinitionCondition DELETION_PENDING =
            terminating(
                    true,
                    "InstanceDeletionPending",
                    "CustomResourceDefinition marked for deletion; CustomResource deletion will"
                            + " begin soon");
    static final CustomResourceDefinitionCondition DELETION_IN_PROGRESS =
            terminating(
                    true, "InstanceDeletionInProgress", "CustomResource deletion is in progress");
    static final CustomResourceDefinitionCondition DELETION_COMPLETED =
            terminating(false, "InstanceDeletionCompleted", "removed all instances");

    static final CustomResourceDefinitionCondition NEVER_ESTABLISHED =
            terminating(false, "NeverEstablished", "resource was never established");
    static final CustomResourceDefinitionCondition OVERLAPPING =
            terminating(
                    false,
                    "OverlappingBuiltInResource",
                    "instances overlap with built-in resources in storage");

    static final CustomResourceDefinitionCondition NOT_ACCEPTED =
            new CustomResourceDefinitionCondition(
                    "Established", false, "NotAccepted", "not all names are accepted");

    /// @param field of `spec.names`
    /// @param taken its names that other definitions have
    static CustomResourceDefinitionCondition conflict(String field, List<String> taken) {
        List<String> texts =
                taken.stream().map(name -> GoText.quoted(name) + " is already in use").toList();
        return new CustomResourceDefinitionCondition(
                "NamesAccepted",
                false,
                Character.toUpperCase(field.charAt(0)) + field.substring(1) + "Conflict",
                texts.size() == 1 ? texts.getFirst() : texts.toString());
    }

    /// @param why error of the deletion
    static CustomResourceDefinitionCondition deletionFailed(String why) {
        return terminating(true, "InstanceDeletionFailed", "could not issue all deletes: " + why);
    }

    private static CustomResourceDefinitionCondition terminating(
            boolean status, String reason, String message) {
        return new CustomResourceDefinitionCondition("Terminating", status, reason, message);
    }

    /// Adds the condition, or replaces the one of the same type, whose transition time stays unless
    /// the status changes.
    ///
    /// @param definition modified
    public void setIn(ObjectNode definition, Instant now) {
        ObjectNode all = definition.withObjectProperty("status");
        Condition before = Condition.find(all, type);
        boolean changes = !before.is(ConditionStatus.of(status));
        ObjectNode condition =
                before.json() instanceof ObjectNode present
                        ? present
                        : all.withArrayProperty("conditions").addObject();
        condition.put("type", type).put("status", ConditionStatus.of(status).text());
        if (changes) {
            condition.put("lastTransitionTime", KubernetesTime.seconds(now));
        }
        condition.put("reason", reason).put("message", message);
    }
}

package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.meta.GroupVersionKind;

/// Masks the values of a Secret, with the texts of `kubectl diff`.
final class SecretValues {
    private SecretValues() {}

    static DifferingField masked(GroupVersionKind kind, DifferingField difference) {
        if (!kind.group().isEmpty() || !kind.kind().equals("Secret") || !isSecret(difference)) {
            return difference;
        }
        JsonNode before = difference.before();
        JsonNode after = difference.after();
        boolean both = !before.isMissingNode() && !after.isMissingNode();
        return new DifferingField(
                difference.path(),
                before.isMissingNode() ? before : TextNode.valueOf(both ? "*** (before)" : "***"),
                after.isMissingNode() ? after : TextNode.valueOf(both ? "*** (after)" : "***"));
    }

    /// Only what is known to be harmless is shown. That excludes all annotations, because kubectl
    /// is not the only tool that keeps a copy of the object in one.
    private static boolean isSecret(DifferingField difference) {
        String path = difference.path();
        boolean isMetadata =
                path.startsWith("metadata.") && !FieldPaths.isWithin(path, FieldPaths.ANNOTATIONS);
        return !isMetadata && !path.equals("type") && !path.equals("immutable");
    }
}

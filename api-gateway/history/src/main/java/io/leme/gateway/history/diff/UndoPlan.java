package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/// How a change can be undone.
///
/// @param request empty if there is nothing to undo, or no way; a warning then says why
/// @param differences what the request would do to the present object
/// @param conflicts the fields that have changed again, each from the value that the change wrote
///   to the present one; the request overwrites them
/// @param risky whether a warning tells of harm that a second undo would not take back
/// @param restoreKeys the path to post to after the request, page by page, which brings back the
///   keys of a namespace
public record UndoPlan(
        Optional<UndoRequest> request,
        Differences differences,
        List<DifferingField> conflicts,
        List<String> warnings,
        boolean risky,
        Optional<String> restoreKeys) {
    public UndoPlan {
        conflicts = List.copyOf(conflicts);
        warnings = List.copyOf(warnings);
    }

    UndoPlan(
            UndoRequest request,
            Differences differences,
            List<DifferingField> conflicts,
            List<String> warnings) {
        this(Optional.of(request), differences, conflicts, warnings, false, Optional.empty());
    }

    public static UndoPlan nothing(String reason) {
        return new UndoPlan(
                Optional.empty(),
                Differences.NONE,
                List.of(),
                List.of(reason),
                false,
                Optional.empty());
    }

    /// Sets the fields of the kind `Undo`, except for its type and metadata.
    public void writeTo(ObjectNode undo) {
        request.ifPresent(each -> undo.set("request", each.toJson()));
        differences.writeTo(undo);
        ArrayNode conflictList = undo.putArray("conflicts");
        conflicts.forEach(each -> conflictList.add(each.toJson()));
        warnings.forEach(undo.putArray("warnings")::add);
        undo.put("risky", risky);
        restoreKeys.ifPresent(path -> undo.put("restoreKeys", path));
    }
}

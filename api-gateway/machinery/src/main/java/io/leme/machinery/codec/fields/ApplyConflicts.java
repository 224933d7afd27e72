package io.leme.machinery.codec.fields;

import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ErrorLimits;
import io.leme.machinery.meta.status.StatusCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Collects the fields of other managers that an apply would change.
final class ApplyConflicts {
    private final Map<String, List<String>> pathsByManager = new TreeMap<>();
    private final List<StatusCause> causes = new ArrayList<>();
    private int count;

    void add(ManagedFieldsEntry owner, FieldSet fields) {
        String manager = ErrorLimits.path(owner.describe());
        count += fields.size();
        for (String path : fields.paths(ErrorLimits.MAX_PROBLEMS - causes.size())) {
            pathsByManager.computeIfAbsent(manager, _ -> new ArrayList<>()).add(path);
            causes.add(new StatusCause("FieldManagerConflict", "conflict with " + manager, path));
        }
    }

    /// @throws io.leme.machinery.meta.status.ApiException Conflict
    void requireNone() {
        if (!causes.isEmpty()) {
            throw ApiErrors.applyConflict(message(pathsByManager, count), causes);
        }
    }

    private static String message(Map<String, List<String>> conflicts, int count) {
        if (count == 1) {
            var only = conflicts.entrySet().iterator().next();
            return "Apply failed with 1 conflict: conflict with %s: %s"
                    .formatted(only.getKey(), only.getValue().getFirst());
        }
        List<String> parts = new ArrayList<>();
        conflicts.forEach((manager, paths) ->
                parts.add("conflicts with " + manager + ":\n- " + String.join("\n- ", paths)));
        return "Apply failed with " + count + " conflicts: " + String.join("\n", parts);
    }
}

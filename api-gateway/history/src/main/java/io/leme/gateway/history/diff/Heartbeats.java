package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersionKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Recognizes changes that only renew a timestamp or increase an event count.
public final class Heartbeats {
    static final String LEADER_ANNOTATION = "control-plane.alpha.kubernetes.io/leader";

    private static final String LEADER_PATH =
            FieldPaths.field(FieldPaths.ANNOTATIONS, LEADER_ANNOTATION);
    private static final List<String> LEASE_FIELDS = List.of("spec.renewTime", "spec.pingTime");
    private static final List<String> EVENT_FIELDS =
            List.of(
                    "count",
                    "lastTimestamp",
                    "series",
                    "deprecatedCount",
                    "deprecatedLastTimestamp");

    private Heartbeats() {}

    /// Whether a change only renews a lease or a leader annotation for the same holder, confirms
    /// the conditions of a node, or counts an event again.
    ///
    /// @param before null for a creation
    /// @param after null for a deletion
    public static boolean isHeartbeat(
            GroupVersionKind kind, @Nullable ObjectNode before, @Nullable ObjectNode after) {
        if (before == null || after == null) {
            return false;
        }
        return switch (kind.group() + "/" + kind.kind()) {
            case "coordination.k8s.io/Lease", "coordination.k8s.io/LeaseCandidate" ->
                    changesOnly(before, after, path -> isWithinAny(path, LEASE_FIELDS));
            case "/Event", "events.k8s.io/Event" ->
                    changesOnly(before, after, path -> isWithinAny(path, EVENT_FIELDS));
            case "/Node" -> changesOnly(before, after, Heartbeats::isHeartbeatTime);
            case "/Endpoints", "/ConfigMap" ->
                    hasSameLeader(before, after) && changesOnly(before, after, LEADER_PATH::equals);
            default -> false;
        };
    }

    private static boolean changesOnly(
            ObjectNode before, ObjectNode after, Predicate<String> paths) {
        List<DifferingField> all =
                ObjectDiff.all(ObjectField.root(Optional.empty()), before, after);
        return !all.isEmpty() && all.stream().map(DifferingField::path).allMatch(paths);
    }

    private static boolean isWithinAny(String path, List<String> fields) {
        return fields.stream().anyMatch(field -> FieldPaths.isWithin(path, field));
    }

    private static boolean isHeartbeatTime(String path) {
        return path.startsWith("status.conditions[") && path.endsWith("].lastHeartbeatTime");
    }

    private static boolean hasSameLeader(ObjectNode before, ObjectNode after) {
        String leader = leader(before);
        return !leader.isEmpty() && leader.equals(leader(after));
    }

    /// Empty if there is none.
    private static String leader(ObjectNode object) {
        String record =
                object.path("metadata").path("annotations").path(LEADER_ANNOTATION).asText("");
        try {
            return JsonText.parseAny(record.getBytes(StandardCharsets.UTF_8))
                    .path("holderIdentity")
                    .asText("");
        } catch (IOException _) {
            return "";
        }
    }
}

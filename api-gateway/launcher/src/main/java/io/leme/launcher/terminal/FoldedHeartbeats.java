package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Style;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Counts the heartbeats that are not shown, by resource.
final class FoldedHeartbeats {
    private final Map<String, Long> counts = new TreeMap<>();

    /// @return whether the change is a heartbeat, and was counted
    boolean fold(JsonNode change) {
        if (!change.path("heartbeat").asBoolean()) {
            return false;
        }
        counts.merge(change.path("object").path("resource").asText(), 1L, Long::sum);
        return true;
    }

    boolean isEmpty() {
        return counts.isEmpty();
    }

    void print(Output out) {
        if (!counts.isEmpty()) {
            String summary =
                    counts.entrySet().stream()
                            .map(each -> each.getValue() + " of " + each.getKey())
                            .collect(Collectors.joining(", "));
            out.line(
                    out.styled(Style.DIM, "Heartbeats: " + summary + " (--heartbeats shows them)"));
        }
    }
}

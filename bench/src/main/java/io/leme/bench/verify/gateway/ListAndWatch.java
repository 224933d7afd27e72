package io.leme.bench.verify.gateway;

import java.util.List;
import java.util.Map;

/// A list of config maps, and the events of all watches that have followed it, on any gateway.
///
/// @param nanos when the list was complete
/// @param color selects by the label; empty for all
public record ListAndWatch(
        long nanos,
        String color,
        long version,
        Map<String, ConfigMapState> items,
        List<SeenEvent> events) {
    /// @param type as on the wire, such as `ADDED` or `BOOKMARK`
    public record SeenEvent(String type, ConfigMapState object) {}

    public ListAndWatch {
        items = Map.copyOf(items);
        events = List.copyOf(events);
    }
}

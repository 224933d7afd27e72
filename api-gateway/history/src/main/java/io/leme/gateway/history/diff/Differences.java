package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/// Differences as they may be shown: bounded, and without the values of a Secret.
///
/// @param omitted the number of those beyond the bound
public record Differences(List<DifferingField> items, int omitted) {
    public static final Differences NONE = new Differences(List.of(), 0);

    public Differences {
        items = List.copyOf(items);
    }

    public boolean isEmpty() {
        return items.isEmpty();
    }

    /// Sets the field `differences`, and `omitted` unless it is zero.
    public void writeTo(ObjectNode owner) {
        ArrayNode list = owner.putArray("differences");
        items.forEach(each -> list.add(each.toJson()));
        if (omitted > 0) {
            owner.put("omitted", omitted);
        }
    }
}

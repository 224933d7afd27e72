package io.leme.gateway.kind.cell;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.view.Condition;

/// Cells of API services.
final class AggregationCells {
    private AggregationCells() {}

    static void addTo(CellFunctions cells) {
        cells.text("api-service", AggregationCells::service);
        cells.text("api-available", AggregationCells::available);
    }

    private static String service(ObjectNode api) {
        JsonNode service = api.at("/spec/service");
        return service.isObject()
                ? service.path("namespace").asText("") + "/" + service.path("name").asText("")
                : "Local";
    }

    private static String available(ObjectNode api) {
        Condition condition = CellFunctions.condition(api, "Available");
        String status = condition.json().path("status").asText("Unknown");
        String reason = condition.reason();
        return condition.isTrue() || reason.isEmpty() ? status : status + " (" + reason + ")";
    }
}

package io.leme.gateway.kind.cell;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.ConditionStatus;
import java.util.List;
import java.util.stream.Collectors;

/// Cells of custom resource definitions, API services and storage version migrations.
final class DefinitionCells {
    private static final List<String> MIGRATION_STATES = List.of("Running", "Failed", "Succeeded");

    private DefinitionCells() {}

    static void addTo(CellFunctions cells) {
        cells.text("api-service", DefinitionCells::service);
        cells.text("api-available", DefinitionCells::available);
        cells.text("definition-versions", DefinitionCells::versions);
        cells.flag(
                "established",
                each -> CellFunctions.condition(each, "Established").is(ConditionStatus.TRUE));
        cells.text("migrated-resource", DefinitionCells::migratedResource);
        cells.text("migration-status", DefinitionCells::migrationStatus);
    }

    private static String versions(ObjectNode definition) {
        return definition
                .at("/spec/versions")
                .valueStream()
                .filter(each -> each.path("served").asBoolean())
                .map(each ->
                        each.path("name").asText()
                                + (each.path("storage").asBoolean() ? "(storage)" : ""))
                .sorted()
                .collect(Collectors.joining(","));
    }

    private static String migratedResource(ObjectNode migration) {
        JsonNode resource = migration.at("/spec/resource");
        return new GroupResource(
                        resource.path("group").asText(""), resource.path("resource").asText(""))
                .toString();
    }

    private static String migrationStatus(ObjectNode migration) {
        return migration
                .at("/status/conditions")
                .valueStream()
                .filter(each -> ConditionStatus.TRUE.is(each.path("status")))
                .map(each -> each.path("type").asText())
                .filter(MIGRATION_STATES::contains)
                .reduce("Unknown", (_, later) -> later);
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

package io.leme.gateway.kind.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.TableColumn;
import io.leme.gateway.registry.VersionConversion;
import io.leme.machinery.meta.GroupVersion;
import java.util.LinkedHashMap;
import java.util.Map;

/// Converts events between core/v1 and `events.k8s.io/v1`, which has the same fields, most of them
/// under other names.
public final class EventsV1Conversion {
    private static final GroupVersion GROUP_VERSION = new GroupVersion("events.k8s.io", "v1");

    /// Stored name to served name.
    private static final Map<String, String> NAMES =
            Map.of(
                    "involvedObject", "regarding",
                    "message", "note",
                    "reportingComponent", "reportingController",
                    "source", "deprecatedSource",
                    "firstTimestamp", "deprecatedFirstTimestamp",
                    "lastTimestamp", "deprecatedLastTimestamp",
                    "count", "deprecatedCount");

    private final Map<String, String> storedNames = new LinkedHashMap<>();

    public EventsV1Conversion() {
        NAMES.forEach((stored, served) -> storedNames.put(served, stored));
    }

    public ResourceDefinition definition(ResourceDefinition stored) {
        return new ResourceDefinitionBuilder(GROUP_VERSION, "events", "Event")
                .shortNames("ev")
                .columns(stored.columns().stream().map(this::column).toArray(TableColumn[]::new))
                .selectable(EventStrategy.fields("regarding", "reportingController"))
                .build();
    }

    /// The cells are those of the stored version.
    private TableColumn column(TableColumn stored) {
        return stored.withCell(
                (served, now) -> stored.cell().of(renamed(served, storedNames, "v1"), now));
    }

    public VersionConversion conversion() {
        return new VersionConversion.OfTrees(
                stored -> withoutEmptyTexts(renamed(stored, NAMES, GROUP_VERSION.toString())),
                served -> renamed(served, storedNames, "v1"));
    }

    /// core/v1 always names the reporter, and this version only if there is one.
    private static ObjectNode withoutEmptyTexts(ObjectNode served) {
        served.properties().removeIf(each -> "".equals(each.getValue().textValue()));
        return served;
    }

    private static ObjectNode renamed(
            ObjectNode object, Map<String, String> names, String apiVersion) {
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> entry : object.properties()) {
            String name = entry.getKey();
            result.set(names.getOrDefault(name, name), entry.getValue());
        }
        return result.put("apiVersion", apiVersion);
    }
}

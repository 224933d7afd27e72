package io.leme.gateway.kind.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.status.FieldError;
import java.util.List;
import java.util.Set;

/// The rules of events in `events.k8s.io/v1`, which the core version doesn't have. Errors name the
/// fields of the stored version, as in Kubernetes.
final class EventsV1Validation {
    private static final Set<String> TYPES = Set.of("Normal", "Warning");
    private static final int FEWEST_OF_SERIES = 2;

    /// All fields but `series`, so that an event can only be counted.
    private static final List<String> IMMUTABLE =
            List.of(
                    "involvedObject",
                    "reason",
                    "message",
                    "source",
                    "firstTimestamp",
                    "lastTimestamp",
                    "count",
                    "type",
                    "eventTime",
                    "action",
                    "related",
                    "reportingComponent",
                    "reportingInstance");

    private EventsV1Validation() {}

    static void checkReplacement(ObjectNode event, ObjectNode current, List<FieldError> errors) {
        for (String field : IMMUTABLE) {
            JsonNode value = event.path(field);
            JsonNode before = current.path(field);
            boolean same = isUnset(value) ? isUnset(before) : JsonEquality.same(value, before);
            if (!same) {
                String name = field.equals("reportingComponent") ? "reportingController" : field;
                errors.add(FieldError.invalid(name, value, "field is immutable"));
            }
        }
    }

    private static boolean isUnset(JsonNode value) {
        return value.isContainerNode()
                ? value.isEmpty()
                : value.isNumber() ? value.asInt() == 0 : value.asText("").isEmpty();
    }

    static void check(ObjectNode event, List<FieldError> errors) {
        JsonNode series = event.path("series");
        if (series.isObject()) {
            if (series.path("count").asInt(0) < FEWEST_OF_SERIES) {
                errors.add(FieldError.invalid("series.count", "", "should be at least 2"));
            }
            if (series.path("lastObservedTime").asText("").isEmpty()) {
                errors.add(FieldError.required("series.lastObservedTime", ""));
            }
        }
        if (event.path("eventTime").isNull() || event.path("eventTime").isMissingNode()) {
            errors.add(FieldError.required("eventTime", ""));
        }
        String type = event.path("type").asText("");
        if (!TYPES.contains(type)) {
            errors.add(FieldError.invalid("type", "", "has invalid value: " + type));
        }
        for (String field : List.of("firstTimestamp", "lastTimestamp", "count", "source")) {
            if (!isUnset(event.path(field))) {
                errors.add(FieldError.invalid(field, "", "needs to be unset"));
            }
        }
    }
}

package io.leme.gateway.kind.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.status.FieldError;
import java.util.List;

/// Validates updates of events in `events.k8s.io/v1`. Errors name the fields of the stored version,
/// as in Kubernetes.
final class EventsV1Validation {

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
}

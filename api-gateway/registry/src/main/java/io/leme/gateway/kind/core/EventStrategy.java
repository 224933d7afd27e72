package io.leme.gateway.kind.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.ZeroValues;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.status.FieldError;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Events, stored as core/v1; `events.k8s.io/v1` serves the same objects.
public final class EventStrategy implements ResourceStrategy {
    /// In `events.k8s.io/v1`: all fields but `series`, so that an event can only be counted.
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

    private static final List<String> REFERENCE_FIELDS =
            List.of(
                    "kind",
                    "namespace",
                    "name",
                    "uid",
                    "apiVersion",
                    "resourceVersion",
                    "fieldPath");

    private final ObjectSchema schema;
    private final boolean ofEventsV1;

    private final ResourceDefinition definition =
            new ResourceDefinitionBuilder(new GroupVersion("", "v1"), "events", "Event")
                    .shortNames("ev")
                    .columns(columns())
                    .selectable(fields("involvedObject", "reportingComponent"))
                    .build();

    /// @param schema of core/v1
    /// @param ofEventsV1 whether new events come in `events.k8s.io/v1`, whose rules are stricter
    public EventStrategy(ObjectSchema schema, boolean ofEventsV1) {
        this.schema = schema;
        this.ofEventsV1 = ofEventsV1;
    }

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public void defaults(ObjectNode event) {
        ZeroValues.fill(event, schema);
    }

    @Override
    public List<FieldError> validate(ObjectNode event) {
        List<FieldError> errors = problems(event);
        if (ofEventsV1) {
            RuleTable.check("new-events-v1-event", ValidatedField.root(event, errors));
        }
        return errors;
    }

    private List<FieldError> problems(ObjectNode event) {
        List<FieldError> errors = new ArrayList<>();
        RuleTable.check(
                ofEventsV1 ? "events-v1-event" : "core-event", ValidatedField.root(event, errors));
        return errors;
    }

    /// Leaves out the errors that the stored event had already, so that it can still be counted.
    @Override
    public List<FieldError> validateReplacement(ObjectNode event, ObjectNode current) {
        List<FieldError> errors = problems(event);
        errors.removeAll(problems(current));
        if (ofEventsV1) {
            requireUnchanged(event, current, errors);
        }
        return errors;
    }

    /// The selectable fields, read from the stored version.
    ///
    /// @param reference name of `involvedObject` in the served version
    /// @param component name of `reportingComponent` in the served version
    static List<SelectableField> fields(String reference, String component) {
        List<SelectableField> fields = new ArrayList<>();
        for (String field : REFERENCE_FIELDS) {
            fields.add(
                    new SelectableField(
                            reference + "." + field,
                            event -> event.path("involvedObject").path(field).asText("")));
        }
        fields.add(SelectableField.path("reason"));
        fields.add(SelectableField.path("type"));
        fields.add(
                new SelectableField(
                        component, event -> event.path("reportingComponent").asText("")));
        fields.add(new SelectableField("source", EventStrategy::source));
        return fields;
    }

    private static TableColumn[] columns() {
        return new TableColumn[] {
            TableColumn.age(
                    "Last Seen", "Time since the event last happened", EventStrategy::lastSeen),
            TableColumn.text("Type", "Normal or Warning", event -> event.path("type").asText("")),
            TableColumn.text(
                    "Reason", "Why, in one word", event -> event.path("reason").asText("")),
            TableColumn.text("Object", "What it happened to", EventStrategy::involved),
            TableColumn.text(
                            "Subobject",
                            "Which part of the object",
                            event -> event.at("/involvedObject/fieldPath").asText(""))
                    .wide(),
            TableColumn.text("Source", "Who tells", EventStrategy::sourceWithHost).wide(),
            TableColumn.text(
                    "Message", "What happened", event -> event.path("message").asText("").strip()),
            TableColumn.age(
                            "First Seen",
                            "Time since the event first happened",
                            EventStrategy::firstSeen)
                    .wide(),
            TableColumn.count("Count", "How often", EventStrategy::count).wide(),
            TableColumn.NAME.wide()
        };
    }

    private static Optional<Instant> lastSeen(ObjectNode event) {
        return first(
                event,
                "/series/lastObservedTime",
                "/lastTimestamp",
                "/firstTimestamp",
                "/eventTime");
    }

    private static Optional<Instant> firstSeen(ObjectNode event) {
        return first(event, "/firstTimestamp", "/eventTime");
    }

    private static Optional<Instant> first(ObjectNode event, String... pointers) {
        return Stream.of(pointers)
                .map(pointer -> KubernetesTime.parse(event.at(pointer).asText("")))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static String involved(ObjectNode event) {
        JsonNode object = event.path("involvedObject");
        String kind = object.path("kind").asText("").toLowerCase(Locale.ROOT);
        String name = object.path("name").asText("");
        return name.isEmpty() ? kind : kind + "/" + name;
    }

    private static String source(ObjectNode event) {
        String component = event.at("/source/component").asText("");
        return component.isEmpty() ? event.path("reportingComponent").asText("") : component;
    }

    private static String sourceWithHost(ObjectNode event) {
        String told = event.at("/source/host").asText("");
        String host = told.isEmpty() ? event.path("reportingInstance").asText("") : told;
        return host.isEmpty() ? source(event) : source(event) + ", " + host;
    }

    private static int count(ObjectNode event) {
        JsonNode series = event.at("/series/count");
        int count = series.isNumber() ? series.asInt() : event.path("count").asInt(0);
        return Math.max(1, count);
    }

    /// Errors name the fields of the stored version, as in Kubernetes.
    private static void requireUnchanged(
            ObjectNode event, ObjectNode current, List<FieldError> errors) {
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

package io.leme.gateway.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Validates the structures of an object by their types. The rules come from the table `rules.txt`
/// beside this class; its head describes the format.
final class FieldRules {
    private static final String TABLE = "rules.txt";
    private static final FieldRule ALWAYS = new FieldRule.Always();
    private static final ObjectNode NOTHING = JsonNodeFactory.instance.objectNode();

    private final Map<String, List<FieldRuleLine>> rules;

    private final SettledParts valid = new SettledParts();

    /// Parsed at its first use, and once for all gateways of a JVM.
    private static final class StandardTable {
        static final Map<String, List<FieldRuleLine>> RULES = parse(Features.STANDARD);
    }

    private FieldRules(Map<String, List<FieldRuleLine>> rules) {
        this.rules = rules;
    }

    static FieldRules load(Features features) {
        return new FieldRules(
                features.equals(Features.STANDARD) ? StandardTable.RULES : parse(features));
    }

    private static Map<String, List<FieldRuleLine>> parse(Features features) {
        String table = features.select(BundledText.read(FieldRules.class, TABLE));
        Map<String, List<FieldRuleLine>> all = new HashMap<>();
        String message = "";
        for (String line : table.lines().filter(each -> !each.startsWith("#")).toList()) {
            if (!line.startsWith(" ")) {
                message = line.strip();
                continue;
            }
            all.computeIfAbsent(message, _ -> new ArrayList<>()).add(FieldRuleLine.parse(line));
        }
        return all;
    }

    /// Validates an object except its status.
    List<FieldError> check(ObjectNode object, ObjectSchema schema) {
        return FieldErrors.collect(
                errors -> structure(ValidatedField.root(object, errors), schema));
    }

    /// Validates the status of an object, if the table has rules for it.
    List<FieldError> checkStatus(ObjectNode object, ObjectSchema schema) {
        return FieldErrors.collect(errors -> {
            FieldSchema field = schema.field("status");
            if (field != null
                    && field.type() instanceof FieldType.Structure(ObjectSchema status)
                    && rules.containsKey(status.name())) {
                structure(ValidatedField.root(object, errors).at("status"), status);
            }
        });
    }

    /// Validates what may not change in an existing object.
    List<FieldError> checkChange(ObjectNode object, ObjectNode current, ObjectSchema schema) {
        List<FieldError> errors = new ArrayList<>();
        change(ValidatedField.root(object, errors), current, schema);
        return errors;
    }

    private void change(ValidatedField place, JsonNode current, ObjectSchema schema) {
        for (FieldRuleLine line : rules.getOrDefault(schema.name(), List.of())) {
            for (FieldRule rule : line.rules()) {
                if (rule instanceof FieldRule.Immutable immutable
                        && line.condition().holds(current)) {
                    immutable.checkChange(line.in(place), line.in(place.with(current)).value());
                }
            }
        }
        for (Map.Entry<String, JsonNode> entry : current.properties()) {
            FieldSchema field = schema.field(entry.getKey());
            if (field != null && field.type() instanceof FieldType.Structure(ObjectSchema inner)) {
                change(place.at(entry.getKey()), entry.getValue(), inner);
            }
        }
    }

    /// Only the first broken rule of a line is reported.
    private void structure(ValidatedField place, ObjectSchema schema) {
        for (FieldRuleLine line : rules.getOrDefault(schema.name(), List.of())) {
            if (!line.condition().holds(place.value())) {
                continue;
            }
            ValidatedField field = line.in(place);
            int before = field.errors().size();
            List<FieldRule> ofLine = line.rules();
            for (int i = 0; i < ofLine.size() && field.errors().size() == before; i++) {
                ofLine.get(i).check(field);
            }
            if (!field.isPresent() && ofLine.contains(ALWAYS)) {
                String name = line.path().getFirst();
                descend(
                        field.with(NOTHING),
                        Objects.requireNonNull(schema.field(name), name).type());
            }
        }
        for (Map.Entry<String, JsonNode> entry : place.value().properties()) {
            FieldSchema field = schema.field(entry.getKey());
            boolean status = entry.getKey().equals("status") && place.path().isEmpty();
            if (field != null && !status && !(field.type() instanceof FieldType.Scalar)) {
                descend(place.at(entry.getKey()), field.type());
            }
        }
    }

    private void descend(ValidatedField place, FieldType type) {
        if (!valid.contains(place.value(), this, type)) {
            int before = place.errors().size();
            checkParts(place, type);
            if (place.errors().size() == before) {
                valid.add(place.value(), this, type);
            }
        }
    }

    private void checkParts(ValidatedField place, FieldType type) {
        switch (type) {
            case FieldType.Structure(ObjectSchema inner) -> {
                if (place.value().isObject()) {
                    structure(place, inner);
                }
            }
            case FieldType.ListOf(FieldType element) -> {
                if (!(element instanceof FieldType.Scalar)) {
                    place.elements().forEach(each -> descend(each, element));
                }
            }
            case FieldType.MapOf(FieldType element) -> {
                if (!(element instanceof FieldType.Scalar)) {
                    place.entries().forEach(each -> descend(each, element));
                }
            }
            case FieldType.Scalar _, FieldType.Anything _ -> {
                // Scalars are validated with the structure that contains them.
            }
        }
    }
}

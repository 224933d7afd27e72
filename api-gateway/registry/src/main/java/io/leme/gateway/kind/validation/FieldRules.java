package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Validates the structures of an object by their types. The rules come from the table `rules.txt`
/// beside this class; its head describes the format.
public final class FieldRules {
    private static final String TABLE = "rules.txt";
    private static final ObjectNode NOTHING = JsonNodeFactory.instance.objectNode();

    private final RuleTable rules;

    private final SettledParts valid = new SettledParts();

    /// Parsed at its first use, and once for all gateways of a JVM.
    private static final class StandardTable {
        static final RuleTable RULES = parse(Features.STANDARD);
    }

    private FieldRules(RuleTable rules) {
        this.rules = rules;
    }

    public static FieldRules load(Features features) {
        return new FieldRules(
                features.equals(Features.STANDARD) ? StandardTable.RULES : parse(features));
    }

    private static RuleTable parse(Features features) {
        return new RuleTable(features.select(BundledText.read(FieldRules.class, TABLE)));
    }

    /// Validates an object except its status.
    public List<FieldError> check(ObjectNode object, ObjectSchema schema) {
        return FieldErrors.collect(
                errors -> structure(ValidatedField.root(object, errors), schema));
    }

    /// Validates the status of an object, if the table has rules for it.
    public List<FieldError> checkStatus(ObjectNode object, ObjectSchema schema) {
        return FieldErrors.collect(errors -> {
            FieldSchema field = schema.field("status");
            if (field != null
                    && field.type() instanceof FieldType.Structure(ObjectSchema status)
                    && rules.names().contains(status.name())) {
                structure(ValidatedField.root(object, errors).at("status"), status);
            }
        });
    }

    /// Validates what may not change in an existing object.
    public List<FieldError> checkChange(
            ObjectNode object, ObjectNode current, ObjectSchema schema) {
        List<FieldError> errors = new ArrayList<>();
        change(ValidatedField.root(object, errors), current, schema);
        return errors;
    }

    private void change(ValidatedField place, JsonNode current, ObjectSchema schema) {
        for (FieldRuleLine line : rules.block(schema.name())) {
            for (FieldRule rule : line.rules()) {
                if (rule.name().equals("immutable")) {
                    RuleFieldPath path = line.paths()[0];
                    rule.checkChange(path.in(place), path.in(place.with(current)).value());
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

    private void structure(ValidatedField place, ObjectSchema schema) {
        for (FieldRuleLine line : rules.block(schema.name())) {
            RuleFieldPath.Step step = line.paths()[0].first();
            if (line.check(place, Set.of()) && line.always() && step != null) {
                String name = step.name();
                if (!place.value().hasNonNull(name)) {
                    descend(
                            place.at(name).with(NOTHING),
                            Objects.requireNonNull(schema.field(name), name).type());
                }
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

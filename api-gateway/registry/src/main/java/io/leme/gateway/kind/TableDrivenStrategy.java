package io.leme.gateway.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.action.PodActions;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.FieldRules;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.SubresourceWrites;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.gateway.registry.LabelSelectorText;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.ScaleView;
import io.leme.gateway.registry.SubresourceView;
import io.leme.gateway.registry.ValueAllocator;
import io.leme.machinery.codec.defaults.Defaulting;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import io.leme.machinery.view.PodView;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// The strategy of a kind of the table of kinds. It combines the row of the kind, the tables of
/// defaults and validation rules, and the rules of the kind itself.
final class TableDrivenStrategy implements ResourceStrategy {
    private static final String STATUS = "status";

    private final KindRow row;
    private final String kind;
    private final ObjectSchema schema;
    private final Tables tables;
    private final KindRules rules;
    private final boolean hasStatus;
    private final Optional<SubresourceView> scale;

    /// The tables shared by all kinds.
    record Tables(Defaulting defaults, FieldRules rules, GatedFields gated) {
        static Tables load(Features features) {
            return new Tables(
                    Defaulting.load(features),
                    FieldRules.load(features),
                    GatedFields.load(features));
        }
    }

    TableDrivenStrategy(KindRow row, ObjectSchema schema, Tables tables, KindRules rules) {
        this.row = row;
        this.kind = row.definition().kind().kind();
        this.schema = schema;
        this.tables = tables;
        this.rules = rules;
        this.hasStatus = hasSubresource(STATUS);
        this.scale =
                hasSubresource("scale")
                        ? Optional.of(
                                ScaleView.of(
                                        row.definition().kind().apiVersion(),
                                        TableDrivenStrategy::selector))
                        : Optional.empty();
    }

    @Override
    public ResourceDefinition definition() {
        return row.definition();
    }

    @Override
    public String keyPrefix() {
        return row.keyPrefix();
    }

    @Override
    public void defaults(ObjectNode object) {
        tables.defaults().apply(object, schema);
        rules.defaults(object);
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        if (hasStatus && !row.is(KindRow.Flag.KEEPS_STATUS)) {
            object.putObject(STATUS);
            tables.defaults().apply(object, schema);
        }
        tables.gated().drop(object, null, schema);
        rules.prepareForCreate(object);
    }

    /// A write of the status changes nothing else, and all other writes leave the status unchanged,
    /// except bindings.
    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode current, String subresource) {
        boolean ofStatus = subresource.equals(STATUS) || subresource.equals("approval");
        if (hasStatus && ofStatus) {
            for (String name : names(object, current)) {
                if (!name.equals(STATUS) && !name.equals("metadata")) {
                    JsonFields.copy(current, object, name);
                }
            }
            if (row.is(KindRow.Flag.STATUS_ONLY)) {
                SubresourceWrites.restoreMetadata(object, current);
            }
        } else if (hasStatus && !subresource.equals(PodActions.BIND)) {
            JsonFields.copy(current, object, STATUS);
        }
        tables.gated().drop(object, current, schema);
        rules.prepareForUpdate(object, current, subresource);
    }

    @Override
    public void prepareForDelete(ObjectNode object) {
        rules.prepareForDelete(object);
    }

    @Override
    public List<List<String>> ownableFields(String subresource) {
        return subresource.equals(STATUS) && row.is(KindRow.Flag.STATUS_ONLY)
                ? List.of(List.of("f:status"))
                : rules.ownableFields(subresource);
    }

    @Override
    public List<FieldError> validate(ObjectNode object) {
        return withRules(
                tables.rules().check(object, schema),
                object,
                root -> {
                    validateKind(root);
                    RuleTable.checkKind(kind + ":create", root);
                    rules.validateCreate(root);
                });
    }

    private void validateKind(ValidatedField root) {
        RuleTable.checkKind(kind, root);
        rules.validate(root);
    }

    /// The errors of the table, followed by those of the kind's own rules.
    private static List<FieldError> withRules(
            List<FieldError> ofTable, ObjectNode object, Consumer<ValidatedField> validation) {
        return FieldErrors.collect(errors -> {
            errors.addAll(ofTable);
            validation.accept(ValidatedField.root(object, errors));
        });
    }

    /// An object that was stored under weaker rules stays writable: what was wrong with it already
    /// is not reported, and a write of the status alone validates nothing else.
    @Override
    public List<FieldError> validateReplacement(ObjectNode object, ObjectNode current) {
        if (names(object, current).stream()
                .filter(name -> !name.equals(STATUS) && !name.equals("metadata"))
                .allMatch(name -> object.path(name).equals(current.path(name)))) {
            List<FieldError> errors =
                    withRules(List.of(), object, root -> rules.validateUpdate(root, current));
            if (!object.path(STATUS).equals(current.path(STATUS))) {
                errors.addAll(validateStatus(object, current));
            }
            return errors;
        }
        List<FieldError> changes = tables.rules().checkChange(object, current, schema);
        List<FieldError> errors =
                withRules(
                        tables.rules().check(object, schema),
                        object,
                        root -> {
                            RuleTable.checkKind(kind, root);
                            rules.validateReplacement(root, current);
                        });
        // Nobody needs to know what is wrong inside of a structure that can't change.
        errors.removeIf(error ->
                changes.stream().anyMatch(each -> error.field().startsWith(each.field() + ".")));
        if (!errors.isEmpty()) {
            FieldErrors.removeKnown(
                    errors,
                    withRules(tables.rules().check(current, schema), current, this::validateKind));
        }
        errors.addAll(changes);
        return errors;
    }

    private List<FieldError> validateStatus(ObjectNode object, ObjectNode current) {
        List<FieldError> errors = statusErrors(object, current);
        if (!errors.isEmpty()) {
            FieldErrors.removeKnown(errors, statusErrors(current, current));
        }
        return errors;
    }

    private List<FieldError> statusErrors(ObjectNode object, ObjectNode current) {
        return withRules(
                tables.rules().checkStatus(object, schema),
                object,
                root -> {
                    RuleTable.checkKind(kind + ":status", root);
                    rules.validateStatus(root, current);
                });
    }

    @Override
    public ValueAllocator allocator() {
        return rules.allocator();
    }

    @Override
    public List<String> nameProblems(String name) {
        return row.names().apply(name);
    }

    @Override
    public long gracePeriodSeconds(ObjectNode object, Optional<Long> asked) {
        var pod = new PodView(object);
        if (!row.is(KindRow.Flag.GRACEFUL) || !pod.isScheduled() || pod.isTerminal()) {
            return 0;
        }
        return asked.orElse(object.at("/spec/terminationGracePeriodSeconds").asLong(0));
    }

    @Override
    public Optional<SubresourceView> view(String subresource) {
        return subresource.equals("scale") ? scale : Optional.empty();
    }

    @Override
    public boolean holdsObjects() {
        return row.is(KindRow.Flag.HOLDS_OBJECTS);
    }

    @Override
    public boolean deletesGracefully() {
        return row.is(KindRow.Flag.GRACEFUL);
    }

    @Override
    public boolean selectsByNamespace() {
        return row.definition().namespaced() && !row.is(KindRow.Flag.NO_NAMESPACE_SELECTOR);
    }

    @Override
    public String unsupportedField(String label) {
        return rules.unsupportedField(label);
    }

    @Override
    public boolean countsGenerations() {
        return row.is(KindRow.Flag.GENERATION);
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return row.is(KindRow.Flag.UPSERT);
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return !row.is(KindRow.Flag.VERSIONED);
    }

    @Override
    public boolean returnsDeletedObject() {
        return row.is(KindRow.Flag.LAST_STATE);
    }

    @Override
    public boolean orphansByDefault() {
        return row.is(KindRow.Flag.ORPHANS);
    }

    @Override
    public String deletionWarning() {
        return rules.deletionWarning();
    }

    private boolean hasSubresource(String name) {
        return row.definition().subresource(name).isPresent();
    }

    /// The selector is either a LabelSelector or, in the oldest kinds, a plain map.
    private static String selector(ObjectNode object) {
        JsonNode selector = object.at("/spec/selector");
        boolean plain = !selector.has("matchLabels") && !selector.has("matchExpressions");
        return plain ? LabelSelector.ofLabels(selector).toString() : LabelSelectorText.of(selector);
    }

    private static Set<String> names(ObjectNode object, ObjectNode current) {
        Set<String> names = new LinkedHashSet<>();
        object.fieldNames().forEachRemaining(names::add);
        current.fieldNames().forEachRemaining(names::add);
        return names;
    }
}

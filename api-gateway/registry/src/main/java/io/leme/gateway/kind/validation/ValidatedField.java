package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.view.ApiEnum;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A field of an object under validation. It corresponds to `field.Path` in Kubernetes, with the
/// value and the list of errors.
///
/// The text of its path is built only for errors, because most fields are valid.
public final class ValidatedField {
    private final @Nullable ValidatedField outer;
    private final String step;
    private final boolean element;
    private final JsonNode value;
    private final List<FieldError> errors;

    /// @param path of the field in errors
    /// @param value missing when the field is absent
    /// @param errors validation adds its errors here
    public ValidatedField(String path, JsonNode value, List<FieldError> errors) {
        this(null, path, false, value, errors);
    }

    /// @param outer field that contains this one; null if `step` is the whole path
    /// @param element whether the step is an index or a key, which is written in brackets
    private ValidatedField(
            @Nullable ValidatedField outer,
            String step,
            boolean element,
            JsonNode value,
            List<FieldError> errors) {
        this.outer = outer;
        this.step = step;
        this.element = element;
        this.value = value;
        this.errors = errors;
    }

    /// The object as a whole.
    public static ValidatedField root(JsonNode object, List<FieldError> errors) {
        return new ValidatedField("", object, errors);
    }

    /// The path in errors, such as `spec.containers[0].name`.
    public String path() {
        if (outer == null) {
            return step;
        }
        String before = outer.path();
        if (element) {
            return before + "[" + step + "]";
        }
        return before.isEmpty() ? step : before + "." + step;
    }

    /// The last part of the path: the name of the field, or the key or index of the element.
    public String name() {
        return step;
    }

    public JsonNode value() {
        return value;
    }

    /// The value of a [#root], or of another field that is known to be an object.
    public ObjectNode tree() {
        return (ObjectNode) value;
    }

    public List<FieldError> errors() {
        return errors;
    }

    public ValidatedField at(String field) {
        return new ValidatedField(this, field, false, value.path(field), errors);
    }

    ValidatedField at(RuleFieldPath.Step next, JsonNode found) {
        return new ValidatedField(this, next.name(), next.bracketed(), found, errors);
    }

    /// Another field of the structure that contains this one.
    public ValidatedField sibling(String field) {
        return Objects.requireNonNull(outer).at(field);
    }

    /// The nearest structure around this one that has a field, or else the outermost one.
    ValidatedField enclosingWith(String field) {
        ValidatedField place = Objects.requireNonNull(outer);
        while (place.outer != null && !place.value.hasNonNull(field)) {
            place = place.outer;
        }
        return place;
    }

    /// The same path with another value.
    public ValidatedField with(JsonNode other) {
        return new ValidatedField(outer, step, element, other, errors);
    }

    /// The value of a map's key.
    public ValidatedField key(String key) {
        return new ValidatedField(this, key, true, value.path(key), errors);
    }

    /// The first element of a list; its value is missing when the list is empty.
    public ValidatedField first() {
        return new ValidatedField(this, "0", true, value.path(0), errors);
    }

    /// The elements of a list.
    public List<ValidatedField> elements() {
        if (!value.isArray() || value.isEmpty()) {
            return List.of();
        }
        List<ValidatedField> elements = new ArrayList<>(value.size());
        for (int i = 0; i < value.size(); i++) {
            String index = Integer.toString(i);
            elements.add(new ValidatedField(this, index, true, value.get(i), errors));
        }
        return elements;
    }

    /// The values of a map.
    public List<ValidatedField> entries() {
        List<ValidatedField> entries = new ArrayList<>(value.size());
        value.properties().forEach(entry -> entries.add(key(entry.getKey())));
        return entries;
    }

    public boolean isPresent() {
        return isPresent(value);
    }

    static boolean isPresent(JsonNode value) {
        return !(value instanceof MissingNode || value instanceof NullNode);
    }

    /// Whether the value is neither absent nor an empty string, list or map.
    public boolean isNonEmpty() {
        return value.isContainerNode() ? !value.isEmpty() : isPresent() && !text().isEmpty();
    }

    public String text() {
        return value.asText("");
    }

    public boolean is(ApiEnum constant) {
        return constant.is(value);
    }

    public long number() {
        return value.asLong(0);
    }

    public boolean isTrue() {
        return value.asBoolean(false);
    }

    public void required(String why) {
        errors.add(FieldError.required(path(), why));
    }

    public void requireNonEmpty() {
        if (!isNonEmpty()) {
            required("");
        }
    }

    public void invalid(String why) {
        invalid(isPresent() ? value : NullNode.getInstance(), why);
    }

    /// @param shown instead of the value
    public void invalid(Object shown, String why) {
        errors.add(FieldError.invalid(path(), shown, why));
    }

    /// Adds an error that shows no value.
    public void invalidWithoutValue(String why) {
        errors.add(new FieldError(FieldError.Type.INVALID, path(), ": " + why));
    }

    /// Adds an error if the text is longer than `most` bytes in UTF-8.
    ///
    /// @return whether it fits
    public boolean requireAtMostBytes(int most) {
        boolean fits = text().getBytes(StandardCharsets.UTF_8).length <= most;
        if (!fits) {
            errors.add(FieldError.tooLong(path(), most));
        }
        return fits;
    }

    /// Whether the value differs from the one in the stored structure.
    public boolean isChangedFrom(JsonNode stored) {
        return !value.equals(stored.path(step));
    }

    /// Reports a value that differs from the one in the stored structure.
    public void requireSameAsIn(JsonNode stored) {
        if (isChangedFrom(stored)) {
            invalid("field is immutable");
        }
    }

    public void forbidden(String why) {
        errors.add(FieldError.forbidden(path(), why));
    }

    public void duplicate() {
        errors.add(FieldError.duplicate(path(), value));
    }

    public void duplicate(String why) {
        errors.add(FieldError.duplicate(path(), value, why));
    }

    /// @param shown instead of the value
    public void duplicateOf(String shown) {
        errors.add(FieldError.duplicate(path(), shown));
    }

    public void notFound() {
        errors.add(
                new FieldError(
                        FieldError.Type.NOT_FOUND, path(), ": " + (isPresent() ? value : "\"\"")));
    }

    public void notSupported(List<String> supported) {
        errors.add(FieldError.notSupported(path(), isPresent() ? value : "", supported));
    }

    /// Adds an error for a text that is present and none of these.
    public void oneOfIfPresent(List<String> supported) {
        if (isPresent()) {
            oneOf(supported);
        }
    }

    /// Adds an error for each problem that a rule finds in the text.
    public void validate(Function<String, List<String>> rule) {
        rule.apply(text()).forEach(problem -> invalid(text(), problem));
    }

    /// As [#validate], unless the text is empty.
    public void validateIfNonEmpty(Function<String, List<String>> rule) {
        if (isNonEmpty()) {
            validate(rule);
        }
    }

    public void nonNegative() {
        if (number() < 0) {
            invalid("must be greater than or equal to 0");
        }
    }

    /// Reports a value that is absent or none of these.
    public void oneOf(List<String> supported) {
        if (!supported.contains(text())) {
            notSupported(supported);
        }
    }

    /// The texts of the elements of a list.
    public List<String> texts() {
        return elements().stream().map(ValidatedField::text).toList();
    }

    /// The value as a quantity; zero if it is none.
    public BigDecimal quantity() {
        return Quantity.amount(text()).orElse(BigDecimal.ZERO);
    }
}

package io.leme.gateway.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// A validation rule for one field.
sealed interface FieldRule {
    /// Validates a field and adds its errors; the value is missing when the field is absent.
    void check(ValidatedField field);

    /// The field is present, and neither empty nor zero.
    ///
    /// @param why reason in the error; may be empty
    record Required(String why) implements FieldRule {
        @Override
        public void check(ValidatedField field) {
            if (isEmpty(field.value())) {
                field.required(why);
            }
        }
    }

    /// The field is a structure whose own fields are validated even if it is absent.
    record Always() implements FieldRule {
        @Override
        public void check(ValidatedField field) {
            // [FieldRules] validates its fields.
        }
    }

    /// The value is one of these strings.
    record OneOf(List<String> values) implements FieldRule {
        @Override
        public void check(ValidatedField field) {
            field.oneOfIfPresent(values);
        }
    }

    /// Each element is one of these strings; errors name the list, not the element.
    record SomeOf(List<String> values) implements FieldRule {
        @Override
        public void check(ValidatedField field) {
            for (ValidatedField element : field.elements()) {
                field.with(element.value()).oneOf(values);
            }
        }
    }

    /// The field is present, though it may be empty.
    ///
    /// @param why reason in the error; may be empty
    record Present(String why) implements FieldRule {
        @Override
        public void check(ValidatedField field) {
            if (!field.isPresent()) {
                field.required(why);
            }
        }
    }

    /// The field is absent.
    ///
    /// @param why reason in the error
    record Forbidden(String why) implements FieldRule {
        @Override
        public void check(ValidatedField field) {
            if (field.isPresent()) {
                field.forbidden(why);
            }
        }
    }

    /// The field of an existing object never changes.
    ///
    /// @param why reason in the error; empty for that of most fields
    /// @param showsValue false where Kubernetes declares the rule on the field, and then shows null
    record Immutable(String why, boolean showsValue) implements FieldRule {
        @Override
        public void check(ValidatedField field) {
            // [FieldRules] calls [#checkChange].
        }

        /// @param before value in the present state of the object
        void checkChange(ValidatedField field, JsonNode before) {
            boolean same =
                    field.value().equals(before) || (isUnset(field.value()) && isUnset(before));
            if (!same && why.isEmpty()) {
                (showsValue ? field : field.with(NullNode.getInstance()))
                        .invalid("field is immutable");
            } else if (!same) {
                field.forbidden(why);
            }
        }

        /// Absent lists and maps are the same as empty ones.
        private static boolean isUnset(JsonNode value) {
            return value.isMissingNode()
                    || value.isNull()
                    || (value.isContainerNode() && value.isEmpty());
        }
    }

    /// The value is a number in an inclusive range.
    ///
    /// @param absentIsZero whether an absent field counts as 0
    /// @param why reason in the error; empty for one that names the range
    record Range(long least, long most, boolean absentIsZero, String why) implements FieldRule {
        @Override
        public void check(ValidatedField field) {
            boolean counts = field.value().isNumber() || (absentIsZero && !field.isPresent());
            long value = field.number();
            if (counts && (value < least || value > most)) {
                field.invalid(value, why.isEmpty() ? range() : why);
            }
        }

        private String range() {
            return most == Long.MAX_VALUE
                    ? "must be greater than or equal to " + least
                    : "must be between " + least + " and " + most + ", inclusive";
        }
    }

    /// The value is a positive number; an absent field counts as 0.
    record Positive(String why) implements FieldRule {
        @Override
        public void check(ValidatedField field) {
            if (field.number() <= 0) {
                field.invalid(field.number(), why);
            }
        }
    }

    /// The value is a valid name.
    ///
    /// @param strict whether an empty name is reported
    record Name(Function<String, List<String>> rule, boolean strict) implements FieldRule {
        @Override
        public void check(ValidatedField field) {
            if (strict) {
                field.validate(rule);
            } else {
                field.validateIfNonEmpty(rule);
            }
        }
    }

    /// The value passes a check of the `validation` package.
    ///
    /// @param strict whether an absent field is checked
    record Checked(Consumer<ValidatedField> check, boolean strict) implements FieldRule {
        @Override
        public void check(ValidatedField field) {
            if (strict || field.isPresent()) {
                check.accept(field);
            }
        }
    }

    private static boolean isEmpty(JsonNode value) {
        if (value.isNumber()) {
            return value.asDouble() == 0;
        }
        boolean container = value.isArray() || value.isMissingNode() || value.isNull();
        return value.isTextual() ? value.asText().isEmpty() : container && value.isEmpty();
    }
}

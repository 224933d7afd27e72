package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.node.NullNode;
import io.leme.machinery.meta.status.FieldError;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Validates the elements of lists, and which fields of a structure are there.
final class ListValidation {
    private static final String ANY = "*";

    private ListValidation() {}

    /// No key of a map is empty.
    static void keys(ValidatedField map) {
        if (map.value().has("")) {
            map.invalid("", "field can not be empty.");
        }
    }

    /// No number is less than the one before it.
    static void ascending(ValidatedField list) {
        for (int i = 1; i < list.value().size(); i++) {
            if (list.value().path(i).asLong() < list.value().path(i - 1).asLong()) {
                list.invalid("must be ordered");
                return;
            }
        }
    }

    /// No two elements are equal in a field. Elements without it are left out.
    ///
    /// @param field empty to compare the elements themselves
    static Consumer<ValidatedField> unique(String field) {
        return list -> {
            Set<String> seen = new HashSet<>();
            for (ValidatedField element : list.elements()) {
                ValidatedField key = field.isEmpty() ? element : element.at(field);
                if (key.isPresent() && !seen.add(key.text())) {
                    key.duplicate();
                }
            }
        };
    }

    /// As [#unique], but errors name the element, and only one may leave the field empty.
    static Consumer<ValidatedField> uniqueBy(String field) {
        return list -> {
            Set<String> seen = new HashSet<>();
            for (ValidatedField element : list.elements()) {
                if (!seen.add(element.at(field).text())) {
                    element.duplicateOf(element.at(field).text());
                }
            }
        };
    }

    static Consumer<ValidatedField> atMost(int most) {
        return list -> {
            int size = list.value().size();
            if (size > most) {
                list.errors().add(FieldError.tooMany(list.path(), size, most));
            }
        };
    }

    /// A list with `*`, which stands for everything, has no other element.
    ///
    /// @param what the elements are, for the error
    static Consumer<ValidatedField> alone(String what) {
        return list -> {
            List<ValidatedField> elements = list.elements();
            if (elements.size() > 1
                    && elements.stream().anyMatch(each -> each.text().equals(ANY))) {
                list.invalid("if '*' is present, must not specify other " + what);
            }
        };
    }

    /// Exactly one of these fields of a structure is there.
    static Consumer<ValidatedField> oneOf(List<String> fields, String why) {
        return structure -> {
            long present = fields.stream().filter(each -> isSet(structure.at(each))).count();
            if (present == 0) {
                structure.required(why);
            } else if (present > 1) {
                structure
                        .with(NullNode.getInstance())
                        .invalid(why + ", but multiple fields are set");
            }
        };
    }

    /// At least one of these fields of a structure is there.
    static Consumer<ValidatedField> anyOf(List<String> fields, String why) {
        return structure -> {
            if (fields.stream().noneMatch(each -> isSet(structure.at(each)))) {
                structure.required(why);
            }
        };
    }

    /// An empty list is the same as none; an empty structure is one.
    private static boolean isSet(ValidatedField field) {
        return field.isPresent() && !(field.value().isArray() && field.value().isEmpty());
    }
}

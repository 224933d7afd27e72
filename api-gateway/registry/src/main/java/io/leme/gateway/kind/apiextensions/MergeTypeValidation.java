package io.leme.gateway.kind.apiextensions;

import com.fasterxml.jackson.databind.node.NullNode;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates how a schema says that lists and maps are merged: `x-kubernetes-list-type` with its
/// keys, and `x-kubernetes-map-type`.
final class MergeTypeValidation {
    private static final List<String> SCALARS = List.of("boolean", "integer", "number", "string");
    private static final List<String> LIST_TYPES = List.of("atomic", "set", "map");
    private static final String LIST_TYPE = "x-kubernetes-list-type";
    private static final String LIST_KEYS = "x-kubernetes-list-map-keys";
    private static final String MAP_TYPE = "x-kubernetes-map-type";
    private static final List<String> MAP_TYPES = List.of("atomic", "granular");

    private MergeTypeValidation() {}

    static void check(ValidatedField schema) {
        if (schema.at(MAP_TYPE).isPresent()) {
            map(schema);
        }
        list(schema);
        String listType = schema.at(LIST_TYPE).text();
        ValidatedField items = schema.at("items");
        if (listType.equals("set")) {
            setItems(items);
        }
        if ((listType.equals("set") || listType.equals("map")) && items.at("nullable").isTrue()) {
            items.at("nullable")
                    .forbidden("cannot be nullable when x-kubernetes-list-type is " + listType);
        }
    }

    private static void map(ValidatedField schema) {
        ValidatedField type = schema.at("type");
        String why = "must be object if x-kubernetes-map-type is specified";
        if (!type.isNonEmpty()) {
            type.required(why);
        } else if (!type.text().equals("object")) {
            type.invalid(why);
        }
        schema.at(MAP_TYPE).oneOf(MAP_TYPES);
    }

    /// Lists are atomic by default, and objects are not.
    private static void setItems(ValidatedField items) {
        String why = "must be atomic as item of a list with x-kubernetes-list-type=set";
        if (items.at("type").text().equals("object")
                && !items.at(MAP_TYPE).text().equals("atomic")) {
            items.at(MAP_TYPE).invalid(NullNode.instance, why);
        } else if (items.at(LIST_TYPE).isPresent()
                && !items.at(LIST_TYPE).text().equals("atomic")) {
            items.at(LIST_TYPE).invalid(why);
        }
    }

    private static void list(ValidatedField schema) {
        ValidatedField listType = schema.at(LIST_TYPE);
        ValidatedField keys = schema.at(LIST_KEYS);
        if (listType.isPresent() && !LIST_TYPES.contains(listType.text())) {
            listType.notSupported(LIST_TYPES);
        }
        if (listType.isPresent() && !schema.at("type").text().equals("array")) {
            schema.at("type")
                    .invalid(
                            schema.at("type").text(),
                            "must be array if x-kubernetes-list-type is specified");
        }
        if (keys.isNonEmpty() && !listType.isPresent()) {
            listType.required("must be map if x-kubernetes-list-map-keys is non-empty");
        }
        if (!listType.text().equals("map")) {
            return;
        }
        ValidatedField items = schema.at("items");
        if (!keys.isNonEmpty()) {
            keys.required("must not be empty if x-kubernetes-list-type is map");
        }
        if (!items.isPresent()) {
            items.required("must have a schema if x-kubernetes-list-type is map");
        } else if (!items.at("type").text().equals("object")) {
            items.at("type")
                    .invalid(
                            items.at("type").text(),
                            "must be object if parent array's x-kubernetes-list-type is map");
        } else {
            Set<String> required = new HashSet<>();
            items.at("required").elements().forEach(each -> required.add(each.text()));
            keys.elements().forEach(key -> key(items, key, required.contains(key.text())));
        }
    }

    private static void key(ValidatedField items, ValidatedField key, boolean required) {
        ValidatedField property = items.at("properties").key(key.text());
        if (!property.isPresent()) {
            key.invalid("entries must all be names of item properties");
        } else if (!SCALARS.contains(property.at("type").text())) {
            property.at("type")
                    .invalid(
                            property.at("type").text(),
                            "must be a scalar type if parent array's x-kubernetes-list-type is "
                                    + "map");
        }

        if (property.isPresent() && !required && !property.at("default").isPresent()) {
            property.at("default")
                    .required(
                            "this property is in x-kubernetes-list-map-keys, so it must have a "
                                    + "default or be a required property");
        }
    }
}

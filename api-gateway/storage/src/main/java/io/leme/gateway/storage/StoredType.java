package io.leme.gateway.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/// The properties of a resource type that a store needs.
///
/// @param resource for error texts
/// @param kind of the stored objects
/// @param keyPrefix for example `/registry/configmaps/` or `/registry/leases/`; ends with a slash
/// @param fields returns the value of a selectable field, or an empty text if it is absent
/// @param definitionKey key of the object that defines this type, which a [WritePrecondition] is
///   about; empty for built-in types
/// @param forms in which objects may be stored
/// @param fieldLabels supplies the selectable fields beside name and namespace; those of a custom
///   type change
public record StoredType(
        GroupResource resource,
        GroupVersionKind kind,
        String keyPrefix,
        BiFunction<ObjectNode, String, String> fields,
        String definitionKey,
        StoredForms forms,
        Supplier<List<String>> fieldLabels) {
    private static final String ROOT = "/registry";

    public StoredType {
        if (!keyPrefix.startsWith("/") || !keyPrefix.endsWith("/")) {
            throw new IllegalArgumentException(
                    "a key prefix begins and ends with a slash: " + keyPrefix);
        }
    }

    /// A type whose objects are stored as they are served.
    public StoredType(
            GroupResource resource,
            GroupVersionKind kind,
            String keyPrefix,
            BiFunction<ObjectNode, String, String> fields,
            String definitionKey) {
        this(resource, kind, keyPrefix, fields, definitionKey, StoredForms.SERVED, List::of);
    }

    /// A built-in type.
    public StoredType(
            GroupResource resource,
            GroupVersionKind kind,
            String keyPrefix,
            BiFunction<ObjectNode, String, String> fields) {
        this(resource, kind, keyPrefix, fields, "");
    }

    /// The same type with another prefix of all keys in the place of `/registry`.
    public StoredType withRoot(String root) {
        return new StoredType(
                resource,
                kind,
                root + keyPrefix.substring(ROOT.length()),
                fields,
                definitionKey.isEmpty() ? "" : root + definitionKey.substring(ROOT.length()),
                forms,
                fieldLabels);
    }

    public StoredType withForms(StoredForms others) {
        return new StoredType(
                resource, kind, keyPrefix, fields, definitionKey, others, fieldLabels);
    }

    public StoredType withFieldLabels(Supplier<List<String>> labels) {
        return new StoredType(resource, kind, keyPrefix, fields, definitionKey, forms, labels);
    }

    /// Whether a key below the prefix has a name. Others are left alone.
    public boolean isObjectKey(String key) {
        return !key.endsWith("/");
    }

    /// Extracts the object's name from its key.
    public NamespacedName nameOf(String key) {
        String path = key.substring(keyPrefix.length());
        int slash = path.indexOf('/');
        return slash < 0
                ? new NamespacedName("", path)
                : new NamespacedName(path.substring(0, slash), path.substring(slash + 1));
    }
}

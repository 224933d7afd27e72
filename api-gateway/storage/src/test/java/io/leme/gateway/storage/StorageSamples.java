package io.leme.gateway.storage;

import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;

/// Stored types and selections for tests.
public final class StorageSamples {
    private StorageSamples() {}

    /// A type of the core group without selectable fields of its own.
    public static StoredType coreType(String plural, String kind) {
        return new StoredType(
                new GroupResource("", plural),
                new GroupVersionKind("", "v1", kind),
                "/registry/" + plural + "/",
                (_, _) -> "");
    }

    public static SelectionPredicate selection(String namespace, String labels, String fields) {
        FieldSelector parsed = FieldSelector.parse(fields);
        return new SelectionPredicate(
                namespace,
                parsed.requiredValue("metadata.name"),
                LabelSelector.parse(labels),
                parsed);
    }
}
